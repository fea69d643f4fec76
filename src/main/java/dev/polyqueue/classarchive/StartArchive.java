package dev.polyqueue.classarchive;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Makes the archive for {@code -XX:SharedArchiveFile} or, from Java 25 on, {@code -XX:AOTCache}:
 *
 * <pre>java -cp polyqueue.jar dev.polyqueue.classarchive.StartArchive FILE [OPTIONS OF JAVA]</pre>
 *
 * <p>Also leaves PostgreSQL beside the archive, unpacked. If that is the folder of the jar, servers need not unpack it.
 *
 * <p>The archive works only with the jar and the Java version that it was made with; other versions ignore it. If no
 * archive can be made, one line says why. That is not a failure, because the server also starts without one.
 */
public final class StartArchive {

    private static final Duration MAX_DURATION = Duration.ofMinutes(10);

    /**
     * Makes the training run read a queue file, so that the archive speeds up starts with one, including those that fail
     * because of a mistake in the file.
     */
    private static final String QUEUES = """
            sqs: {queues: [{name: declared, tags: {for: training}}]}
            oci:
              compartmentId: training
              queues:
                - displayName: declared
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups: [{displayName: large, filter: ":amount >= 1000"}]
            mns: {queues: [{name: declared}]}
            """;

    private final Path file;
    private final List<String> options;

    StartArchive(Path file, List<String> options) {
        this.file = file.toAbsolutePath();
        this.options = options;
    }

    /** @param args the archive file, followed by options for the Java process that does the training run */
    public static void main(String[] args) {
        if (args.length == 0) {
            System.err.println("usage: StartArchive FILE [OPTIONS OF JAVA]");
            System.exit(2);
        }
        try {
            new StartArchive(Path.of(args[0]), List.of(args).subList(1, args.length)).make(MAX_DURATION);
        } catch (IOException | URISyntaxException e) {
            System.err.println("Cannot make the archive for a faster start: " + e.getMessage());
        }
    }

    /**
     * Writes the archive under a temporary name and then renames it. An incomplete archive, which an interrupted build could
     * otherwise leave behind, can crash Java.
     */
    void make(Duration limit) throws IOException, URISyntaxException {
        Files.deleteIfExists(file);
        try (TemporaryDirectory scratch = TemporaryDirectory.beside(file)) {
            Path archive = scratch.directory().resolve("archive");
            Path output = scratch.directory().resolve("output");
            Process trainingRun = command(archive, scratch.directory())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                boolean ended = trainingRun.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
                if (!ended || trainingRun.exitValue() != 0 || !Files.exists(archive)) {
                    throw new IOException(
                            ended
                                    ? lastLine(output)
                                    : "the training run did not end within " + limit.toSeconds() + " s");
                }
                Files.move(archive, file, StandardCopyOption.ATOMIC_MOVE);
                keepPrograms(scratch.directory().resolve("data/bin"));
            } catch (InterruptedException e) {
                throw new IOException("interrupted", e);
            } finally {
                kill(trainingRun);
            }
        }
    }

    /** Moves the PostgreSQL that the training run has unpacked, if any, to the archive's folder. */
    private void keepPrograms(Path unpacked) throws IOException {
        if (Files.isDirectory(unpacked)) {
            try (Stream<Path> programs = Files.list(unpacked)) {
                for (Path each : programs.toList()) {
                    Path kept = file.resolveSibling(each.getFileName());
                    if (!Files.exists(kept)) {
                        Files.move(each, kept);
                    }
                }
            }
        }
    }

    private ProcessBuilder command(Path archive, Path scratch) throws IOException, URISyntaxException {
        // an archive made with the absolute path works with any path to the jar
        String jar = Path.of(StartArchive.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(archiveOptions(archive));
        command.addAll(options);
        command.addAll(List.of("-cp", jar, TrainingRun.class.getName()));
        command.addAll(List.of(
                "--polyqueue.port=0", // has a constraint, so the archive gets the validator too
                "--polyqueue.data-dir=" + scratch.resolve("data"),
                "--polyqueue.queues=" + Files.writeString(scratch.resolve("queues.yaml"), QUEUES)));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(StartArchive::isForServers);
        return builder;
    }

    /**
     * From Java 25 on, the archive also contains linked classes (JEP 514). It could contain method profiles too (JEP 515), but then
     * Java optimizes code during the start, which takes longer and makes the first requests no faster.
     */
    private static List<String> archiveOptions(Path archive) {
        return Runtime.version().feature() >= 25
                ? List.of(
                        "-XX:AOTCacheOutput=" + archive,
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-AOTRecordTraining")
                : List.of("-XX:ArchiveClassesAtExit=" + archive, "-XX:TieredStopAtLevel=1");
    }

    /**
     * Whether a variable configures a server. The build's environment may contain settings of a real server, and the
     * training run must not use that server's database.
     */
    private static boolean isForServers(String variable) {
        return variable.startsWith("POLYQUEUE_")
                || variable.startsWith("SPRING_")
                || variable.endsWith("JAVA_TOOL_OPTIONS")
                || variable.endsWith("JAVA_OPTIONS");
    }

    private static void kill(Process trainingRun) {
        trainingRun.descendants().forEach(ProcessHandle::destroyForcibly);
        trainingRun.destroyForcibly();
        trainingRun.onExit().join();
    }

    private static String lastLine(Path output) throws IOException {
        List<String> lines = Files.readAllLines(output);
        return lines.isEmpty() ? "the server printed nothing" : lines.get(lines.size() - 1);
    }

    /** A temporary directory for a training run. */
    record TemporaryDirectory(Path directory) implements AutoCloseable {

        private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
        private static final long PAUSE_MILLIS = 100;

        /** Creates the directory, whose name depends only on the file. Replaces what an interrupted training run left behind. */
        static TemporaryDirectory beside(Path file) throws IOException {
            Path directory = file.resolveSibling(file.getFileName() + ".training");
            FileSystemUtils.deleteRecursively(directory);
            return new TemporaryDirectory(Files.createDirectory(directory));
        }

        /** Deletes the directory. Retries for up to 10 seconds: the database of a killed server may still be writing to it. */
        @Override
        public void close() throws IOException {
            long start = System.nanoTime();
            while (true) {
                try {
                    FileSystemUtils.deleteRecursively(directory);
                    return;
                } catch (IOException e) {
                    if (System.nanoTime() - start > RETRY_TIMEOUT.toNanos()) {
                        throw e;
                    }
                    pause();
                }
            }
        }

        private static void pause() throws IOException {
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                throw new IOException("interrupted", e);
            }
        }
    }
}
