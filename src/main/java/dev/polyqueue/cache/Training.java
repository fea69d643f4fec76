package dev.polyqueue.cache;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The training run that creates a class archive, both for the user's cache and for the container image. It starts an
 * ephemeral server, sends it the {@link TrainingRequests}, and stops it.
 */
final class Training {

    private static final String READY = "POLYQUEUE_URL=";
    private static final long LAST_LINES_MILLIS = 5_000;

    /** Besides classes, the cache holds profiles of the methods that have been called a few hundred times. */
    private static final int ROUNDS = 40;

    private Training() {}

    /** For {@code docker/train.sh}. Takes the extracted jar, the archive to write, and a temporary directory. */
    public static void main(String[] args) throws IOException {
        List<String> command = command(Path.of(args[0]), Path.of(args[1]), Path.of(args[2]));
        run(new ProcessBuilder(command).redirectErrorStream(true).start(), System.out::println);
    }

    /** The command of a server that writes the archive when it exits. */
    static List<String> command(Path extracted, Path archive, Path temporary) {
        List<String> command = new ArrayList<>(List.of(CachedJar.JAVA, "-XX:+UseSerialGC", "-Xmx1g"));
        // Both compilers stay on, because Java collects no profiles for the quick one alone
        command.addAll(List.of("-XX:AOTCacheOutput=" + archive, "-XX:+IgnoreUnrecognizedVMOptions"));
        // Keeps machine code out of the cache, which may be used on a different CPU model
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"));
        command.add("-Xlog:aot*=error");
        command.add("-Xlog:cds*=error"); // Java would warn of each of the hundreds of classes that it cannot archive
        command.addAll(List.of("-Djava.io.tmpdir=" + temporary, "-jar", extracted.toString()));
        command.addAll(List.of("--polyqueue.ephemeral=true", "--spring.config.location=classpath:/"));
        return command;
    }

    /**
     * Trains a server that was started with {@link #command}, and waits for it to exit.
     *
     * @param log receives each line of the server's output
     * @throws IOException if the server or one of the requests fails
     */
    static void run(Process server, Consumer<String> log) throws IOException {
        BufferedReader output = server.inputReader();
        // Read in the background, or a full pipe would block the server in the middle of a request
        Thread rest = Thread.ofPlatform()
                .name("server-output")
                .unstarted(() -> output.lines().forEach(log));
        // Closing its input ends the server, whose JVM then writes the archive
        try (OutputStream _ = server.getOutputStream()) {
            String url = awaitUrl(output, log);
            rest.start();
            for (int round = 0; round < ROUNDS; round++) {
                TrainingRequests.send(url);
            }
        } finally {
            server.onExit().join();
            awaitLastLines(rest);
        }
        if (server.exitValue() != 0) {
            throw new IOException("The server exited with status " + server.exitValue());
        }
    }

    /** They may explain a failure. The wait is bounded, because a child process can keep the pipe open. */
    private static void awaitLastLines(Thread reader) {
        try {
            reader.join(LAST_LINES_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String awaitUrl(BufferedReader output, Consumer<String> log) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            log.accept(line);
            if (line.startsWith(READY)) {
                return line.substring(READY.length());
            }
        }
        throw new IOException("The server exited before it was ready");
    }
}
