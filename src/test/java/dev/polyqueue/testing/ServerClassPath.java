package dev.polyqueue.testing;

import dev.polyqueue.PolyqueueApplication;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Runs the server from the compiled classes, with only its own libraries. Tests start dozens of such processes, so the
 * classes of the libraries are kept in an archive for class data sharing, which lasts until a library or Java changes.
 */
final class ServerClassPath {

    private static final Path TARGET = Path.of("target").toAbsolutePath();
    private static final long MAX_MINUTES = 5;

    /** Making the archive costs more than it saves in a run of a few tests. */
    private static final int STARTS_BEFORE_ARCHIVING = 4;

    private static int starts;

    private ServerClassPath() {}

    /** The arguments of {@code java}. No test waits for the archive: until it exists, servers start without it. */
    static synchronized List<String> program() {
        try {
            String libraries = Files.readString(TARGET.resolve("server.classpath"));
            // an archive cannot have classes from directories, but works with any class path that begins with its own
            List<String> server = List.of(
                    "-cp",
                    libraries + File.pathSeparator + TARGET.resolve("classes"),
                    PolyqueueApplication.class.getName());
            String name = "server-%08x"
                    .formatted(Objects.hash(libraries, Runtime.version().toString()));
            Path archive = TARGET.resolve(name + ".jsa");
            if (++starts == STARTS_BEFORE_ARCHIVING && !Files.exists(archive)) {
                Thread archiver = new Thread(() -> archive(server, libraries, archive), "class-archiver");
                archiver.setDaemon(true);
                archiver.start();
            }
            List<String> program = new ArrayList<>(server);
            if (Files.exists(archive)) {
                program.add(0, "-XX:SharedArchiveFile=" + archive);
            }
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void archive(List<String> server, String libraries, Path archive) {
        try {
            Path classList = TARGET.resolve("server.classlist");
            listClasses(server, classList);
            dump(libraries, classList, archive);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void listClasses(List<String> server, Path classList) throws IOException {
        TestDatabase database = TestPostgres.newDatabase();
        List<String> arguments = new ArrayList<>(List.of(
                "-XX:DumpLoadedClassList=" + classList, "-XX:TieredStopAtLevel=1", "-Dspring.context.exit=onRefresh"));
        arguments.addAll(server);
        arguments.addAll(List.of(
                "--polyqueue.port=0",
                "--polyqueue.database.url=" + database.url(),
                "--polyqueue.database.user=" + database.user(),
                "--polyqueue.database.password=" + database.password()));
        java(arguments, "server-class-list.log");
    }

    /** Renames the archive when it is complete, because an incomplete one can crash Java. */
    private static void dump(String libraries, Path classList, Path archive) throws IOException {
        Path incomplete = Path.of(archive + ".new");
        List<String> arguments = List.of(
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classList,
                "-XX:SharedArchiveFile=" + incomplete,
                "-cp",
                libraries);
        if (java(arguments, "server-class-archive.log")) {
            Files.move(incomplete, archive, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static boolean java(List<String> arguments, String log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString())
                .redirectErrorStream(true)
                .redirectOutput(TARGET.resolve(log).toFile());
        builder.command().addAll(List.of("-Xmx512m", "-XX:+UseSerialGC"));
        builder.command().addAll(arguments);
        builder.environment().keySet().removeIf(name -> name.startsWith("POLYQUEUE_"));
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        try {
            return process.waitFor(MAX_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            process.destroyForcibly();
        }
    }
}
