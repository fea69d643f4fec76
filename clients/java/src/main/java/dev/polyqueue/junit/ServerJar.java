package dev.polyqueue.junit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the server's executable jar. This library depends on an artifact whose only entry is that jar. Java cannot run
 * it from there, so it is copied to the user's cache directory once.
 */
final class ServerJar {

    private static final String RESOURCE = "/polyqueue.jar";
    private static final String PREFIX = "embedded-";
    private static final Duration KEEP_UNUSED = Duration.ofDays(7);

    private ServerJar() {}

    static Path find() {
        return TestSettings.find("jar").map(ServerJar::existing).orElseGet(ServerJar::embedded);
    }

    private static Path existing(String name) {
        Path jar = Path.of(name).toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw new IllegalStateException("POLYQUEUE_JAR is " + jar + ", but there is no such file");
        }
        return jar;
    }

    private static Path embedded() {
        URL resource = ServerJar.class.getResource(RESOURCE);
        try {
            if (resource == null || !(resource.openConnection() instanceof JarURLConnection entry)) {
                throw new IllegalStateException("The server, dev.polyqueue:polyqueue:jar:embedded, is not on the class"
                        + " path. Do not exclude it, or set POLYQUEUE_URL, POLYQUEUE_IMAGE or POLYQUEUE_JAR");
            }
            Path directory = cacheDirectory();
            if (directory == null) {
                Path jar = Files.createTempFile("polyqueue-", ".jar");
                jar.toFile().deleteOnExit();
                copy(entry, jar);
                return jar;
            }
            Path jar = directory.resolve(
                    PREFIX + Long.toHexString(entry.getJarEntry().getCrc()) + ".jar");
            if (!jar.toFile().setLastModified(System.currentTimeMillis()) && !Files.exists(jar)) {
                copyAtomically(entry, jar);
                deleteUnused(directory);
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot unpack " + resource + ": " + e, e);
        }
    }

    private static void copy(JarURLConnection entry, Path file) throws IOException {
        try (InputStream content = entry.getInputStream();
                OutputStream copy = Files.newOutputStream(file)) {
            content.transferTo(copy);
        }
    }

    /** Other JVMs may do the same at this moment, so the jar gets its name only when it is complete. */
    private static void copyAtomically(JarURLConnection entry, Path jar) throws IOException {
        Path incomplete = Files.createTempFile(jar.getParent(), PREFIX, ".part");
        try {
            copy(entry, incomplete);
            if (!incomplete.toFile().renameTo(jar.toFile()) && !Files.exists(jar)) {
                throw new IOException("Cannot rename " + incomplete + " to " + jar);
            }
        } finally {
            Files.deleteIfExists(incomplete);
        }
    }

    private static void deleteUnused(Path directory) throws IOException {
        long limit = Instant.now().minus(KEEP_UNUSED).toEpochMilli();
        try (Stream<Path> files = Files.list(directory)) {
            files.map(Path::toFile)
                    .filter(file -> file.getName().startsWith(PREFIX) && file.lastModified() < limit)
                    .forEach(File::delete);
        }
    }

    /** Null if there is none, as for a user without a home directory in a container. */
    private static @Nullable Path cacheDirectory() {
        boolean windows = System.getProperty("os.name").startsWith("Windows");
        String configured = System.getenv(windows ? "LOCALAPPDATA" : "XDG_CACHE_HOME");
        Path cache = configured == null || configured.isBlank()
                ? Path.of(System.getProperty("user.home"), ".cache")
                : Path.of(configured);
        Path directory = cache.resolve("polyqueue");
        return directory.isAbsolute() && (directory.toFile().mkdirs() || Files.isWritable(directory))
                ? directory
                : null;
    }
}
