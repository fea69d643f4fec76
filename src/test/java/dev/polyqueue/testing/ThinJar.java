package dev.polyqueue.testing;

import dev.polyqueue.PolyqueueApplication;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An executable jar of the server that only refers to its classes and libraries, so that tests need no packaged one.
 */
public final class ThinJar {

    /** These make it start sooner. Servers that the launcher starts inherit them from {@code JDK_JAVA_OPTIONS}. */
    public static final String QUICK_START = String.join(" ", ServerProcess.QUICK_START);

    private ThinJar() {}

    /** Leaves the stream open. */
    public static void writeTo(OutputStream output) throws IOException {
        Stream<String> classPath = Stream.concat(Stream.of(Path.of("target", "classes")), libraries().stream())
                .map(entry -> entry.toUri().toString());
        new JarOutputStream(output, manifest(classPath)).finish();
    }

    /** The server's libraries, without those of the tests. */
    static List<Path> libraries() throws IOException {
        return Stream.of(Files.readString(Path.of("target", "server.classpath")).split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    static Manifest manifest(Stream<String> classPath) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, PolyqueueApplication.class.getName());
        attributes.put(Attributes.Name.CLASS_PATH, classPath.collect(Collectors.joining(" ")));
        attributes.putValue("Enable-Native-Access", "ALL-UNNAMED"); // as in pom.xml
        return manifest;
    }
}
