package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The server in a separate process, for tests that kill it. It runs from the compiled classes, so no jar need be built.
 *
 * <p>Its output goes to {@code target/server-process-<n>.log}, and {@link #output()} reads it.
 */
public final class ServerProcess implements AutoCloseable {

    static final List<String> QUICK_START =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-XX:MetaspaceSize=200m");

    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Duration MAX_START = Duration.ofMinutes(4);
    private static final int FIRST_PORT = 20_000;
    private static final int PORT_COUNT = 10_000;

    /** Starts anywhere, so that two test runs on one machine are unlikely to meet. */
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORT_COUNT));

    private final Path dataDirectory;
    private final int port;
    private final Process process;
    private final Path output;

    private ServerProcess(Path dataDirectory, int port, Process process, Path output) {
        this.dataDirectory = dataDirectory;
        this.port = port;
        this.process = process;
        this.output = output;
    }

    /** Starts a server with the bundled PostgreSQL in the directory, and waits until it is ready. */
    public static ServerProcess start(Path dataDirectory) {
        return start(dataDirectory, Map.of());
    }

    /** Starts a server with additional environment variables, and waits until it is ready. */
    public static ServerProcess start(Path dataDirectory, Map<String, String> environment) {
        return launch(dataDirectory, freePort(), environment).awaitReady();
    }

    /** Starts a server from a jar, such as that of an earlier version, on an existing database. */
    public static ServerProcess start(Path jar, TestDatabase database) {
        return launch(List.of("-jar", jar.toString()), Path.of("target"), freePort(), on(database))
                .awaitReady();
    }

    /** Starts a server on an existing database, and waits until it is ready. */
    public static ServerProcess start(TestDatabase database) {
        return launch(database).awaitReady();
    }

    /** Starts a server on an existing database without waiting until it is ready. */
    public static ServerProcess launch(TestDatabase database) {
        return launch(database, Map.of());
    }

    /**
     * Starts a server on an existing database, and waits until it is ready. See {@link #launch(TestDatabase, Map,
     * String...)}.
     */
    public static ServerProcess start(TestDatabase database, Map<String, String> environment, String... jvmOptions) {
        return launch(database, environment, jvmOptions).awaitReady();
    }

    /**
     * Starts a server on an existing database without waiting until it is ready.
     *
     * @param environment additional environment variables
     * @param jvmOptions such as {@code -Xmx256m}; they override the defaults
     */
    public static ServerProcess launch(TestDatabase database, Map<String, String> environment, String... jvmOptions) {
        List<String> program = new ArrayList<>(List.of(jvmOptions));
        program.addAll(program());
        Map<String, String> variables = new HashMap<>(on(database));
        variables.putAll(environment);
        return launch(program, Path.of("target"), freePort(), variables);
    }

    /**
     * Starts a server on an existing database with arguments for the program, and waits until it is ready on the port.
     */
    public static ServerProcess start(
            TestDatabase database, int port, Map<String, String> environment, List<String> arguments) {
        Map<String, String> variables = new HashMap<>(on(database));
        variables.putAll(environment);
        List<String> program =
                Stream.concat(program().stream(), arguments.stream()).toList();
        return launch(program, Path.of("target"), port, variables).awaitReady();
    }

    private static Map<String, String> on(TestDatabase database) {
        return Map.of(
                "POLYQUEUE_DATABASE_URL", database.url(),
                "POLYQUEUE_DATABASE_USER", database.user(),
                "POLYQUEUE_DATABASE_PASSWORD", database.password());
    }

    /** Starts a server without waiting until it is ready. */
    public static ServerProcess launch(Path dataDirectory, int port, Map<String, String> environment) {
        return launch(program(), dataDirectory, port, environment);
    }

    /** The command that starts a server, for tests that need its streams. */
    public static List<String> command() {
        return command(program());
    }

    /** With {@code -Dserver.jar}, that jar. */
    private static List<String> program() {
        String jar = System.getProperty("server.jar");
        return jar != null ? List.of("-jar", jar) : TrainedJar.program();
    }

    private static ServerProcess launch(
            List<String> program, Path dataDirectory, int port, Map<String, String> environment) {
        return run(command(program), dataDirectory, port, environment);
    }

    /** Starts a command that becomes a server on an existing database, without waiting until it is ready. */
    public static ServerProcess launch(List<String> command, TestDatabase database, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(on(database));
        variables.putAll(environment);
        return run(command, Path.of("target"), freePort(), variables);
    }

    private static ServerProcess run(
            List<String> command, Path dataDirectory, int port, Map<String, String> environment) {
        ServerStarts.record(ServerProcess.class);
        Path output = Path.of("target", "server-process-" + NUMBERS.incrementAndGet() + ".log");
        try {
            ProcessBuilder builder =
                    TestEnvironment.process(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().put("POLYQUEUE_PORT", Integer.toString(port));
            builder.environment().put("POLYQUEUE_DATA_DIR", dataDirectory.toString());
            builder.environment().putAll(environment);
            return new ServerProcess(dataDirectory, port, builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a new server on the same port and data, and waits until it is ready. This one must have ended. */
    public ServerProcess restart() {
        return launch(dataDirectory, port, Map.of()).awaitReady();
    }

    /** Waits until the readiness URL reports success. */
    public ServerProcess awaitReady() {
        return awaitReady(port);
    }

    /** Waits until the readiness URL on another port reports success, such as the health port of a server with TLS. */
    public ServerProcess awaitReady(int healthPort) {
        try {
            await("readiness of the server, see " + output)
                    .atMost(MAX_START)
                    .pollInterval(Duration.ofMillis(250))
                    .failFast("the server has ended, see " + output, () -> !process.isAlive())
                    .until(() -> ready(healthPort));
        } catch (ConditionTimeoutException e) {
            close(); // the caller of start() has nothing to close yet
            throw e;
        }
        return this;
    }

    /** Whether the server accepts requests and reaches its database. */
    public boolean ready() {
        return ready(port);
    }

    private static boolean ready(int port) {
        try {
            HttpRequest request = Http.request("http://localhost:" + port + "/actuator/health/readiness")
                    .timeout(Duration.ofSeconds(10))
                    .build();
            return Http.send(request).statusCode() == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    /** The endpoint for clients, without a slash at the end. */
    public String url() {
        return "http://localhost:" + port;
    }

    /** The process id of the server. */
    public long pid() {
        return process.pid();
    }

    /** The process id of the server's PostgreSQL, from {@code postmaster.pid}. */
    public long postgresPid() {
        try (Stream<Path> clusters = Files.list(dataDirectory)) {
            Path pidFile = clusters.map(cluster -> cluster.resolve("data/postmaster.pid"))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            return Long.parseLong(Files.readAllLines(pidFile).get(0).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the process exists, paused or not. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Freezes the server with SIGSTOP. Its connections stay open. Not available on Windows. */
    public void pause() {
        signal("STOP");
    }

    /** Lets a paused server continue, with SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            // The shell's own kill, since small Linux images have no program of that name.
            Process kill = TestEnvironment.process("sh", "-c", "kill -s " + name + " " + pid())
                    .start();
            if (!kill.waitFor(MAX_START.toSeconds(), TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new AssertionError("cannot send SIG" + name + " to the server, see " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Kills the server, as a crash would, and waits until it has ended. */
    public void kill9() {
        process.destroyForcibly();
        awaitExit();
    }

    /** Stops the server, as an operator would, and waits until it has ended. */
    public void stop() {
        process.destroy();
        awaitExit();
    }

    /** Waits until the server ends, and returns its exit code. */
    public int awaitExit() {
        try {
            if (!process.waitFor(MAX_START.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("the server does not end, see " + output);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Everything that the server has printed. */
    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lines of the output after the first, which must say that the server is starting. */
    public List<String> logLines() {
        List<String> lines = output().strip().lines().toList();
        assertThat(lines).startsWith("Polyqueue is starting");
        return lines.subList(1, lines.size());
    }

    /** Kills the server if it is still running. */
    @Override
    public void close() {
        if (process.isAlive()) {
            kill9();
        }
    }

    /**
     * Returns a free port that no other test gets. It is below the range from which operating systems assign ports,
     * because a server binds it only many seconds later. Endpoints need one too: a shared server remembers which URLs
     * have answered, counts requests by URL, and keeps retrying those of finished tests.
     */
    public static int freePort() {
        for (int attempt = 0; attempt < PORT_COUNT; attempt++) {
            int port = FIRST_PORT + NEXT_PORT.getAndIncrement() % PORT_COUNT;
            // A listening socket would keep the port taken while a child process that is just starting has a copy
            try (Socket socket = new Socket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return port;
            } catch (IOException inUse) {
                // try the next one
            }
        }
        throw new IllegalStateException("No port is free");
    }

    static List<String> command(List<String> program) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.add("-XX:ReservedCodeCacheSize=200m"); // the quick compiler's default of 48 MB fills up
        command.addAll(QUICK_START);
        command.addAll(program);
        return command;
    }
}
