package dev.polyqueue.bench;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** The running servers of a contender, and its database. */
final class Deployment {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Pattern LEASED_URL = Pattern.compile("POLYQUEUE_URL=(\\S+)\n");

    private final Path directory;
    private final List<URI> urls = new ArrayList<>();
    private final List<ProcessHandle> servers = new ArrayList<>();
    private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();
    private List<ProcessHandle> postmasters = List.of();
    private Database database;

    /** @param directory for data and logs */
    Deployment(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        FileSystemUtils.deleteRecursively(data());
    }

    Path data() {
        return directory.resolve("data");
    }

    /**
     * Starts a server on this JDK, and waits until it answers.
     *
     * @param arguments of {@code java}, for a port
     * @param probe succeeds once the server is ready
     */
    ProcessHandle startJava(IntFunction<List<String>> arguments, Request probe) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return startServer(
                port -> Stream.concat(Stream.of(java), arguments.apply(port).stream())
                        .toList(),
                probe);
    }

    /** Like {@link #startJava}, with a whole command. */
    ProcessHandle startServer(IntFunction<List<String>> command, Request probe) throws Exception {
        int port = freePort();
        Path log = directory.resolve("server-" + (servers.size() + 1) + ".log");
        Process process = launch(command.apply(port), log);
        URI url = URI.create("http://127.0.0.1:" + port);
        Instant deadline = Instant.now().plus(PATIENCE);
        while (!succeeds(url, probe)) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("The server does not start, see " + log);
            }
        }
        addServer(url, process.toHandle());
        return process.toHandle();
    }

    /** Runs the jar's {@code lease} command as the test clients do, and waits until it prints its server's URL. */
    void lease(List<String> command) throws Exception {
        Path log = directory.resolve("lease.log");
        Process process = launch(command, log);
        Instant deadline = Instant.now().plus(PATIENCE);
        Matcher url = LEASED_URL.matcher("");
        while (!url.reset(Files.readString(log, StandardCharsets.ISO_8859_1)).find()) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("The server does not start, see " + log);
            }
        }
        addServer(URI.create(url.group(1)), process.toHandle());
    }

    private Process launch(List<String> command, Path log) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        closeLater(() -> {
            process.destroy();
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        });
        return process;
    }

    void addServer(URI url, ProcessHandle process) {
        urls.add(url);
        servers.add(process);
    }

    void setDatabase(Database database) throws SQLException {
        this.database = database;
        this.postmasters = database.postmasters();
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }

    URI url(int server) {
        return urls.get(server);
    }

    /** The memory of the servers and of every process that they have started. */
    double mebibytesWithChildren() {
        return servers.stream()
                .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
                .mapToDouble(Procfs::mebibytes)
                .sum();
    }

    int servers() {
        return servers.size();
    }

    Database database() {
        return database;
    }

    Client connect() throws IOException {
        return new Client(urls);
    }

    Usage usage() {
        return new Usage(
                System.nanoTime() / 1e9,
                servers.stream().mapToDouble(Procfs::seconds).sum(),
                databaseProcesses().mapToDouble(Procfs::seconds).sum(),
                Procfs.seconds(ProcessHandle.current()),
                Procfs.machineSeconds());
    }

    /** The processor time that the JIT compilers of the servers have taken so far. */
    double compilerSeconds() {
        return servers.stream().mapToDouble(Procfs::compilerSeconds).sum();
    }

    Memory memory() {
        return new Memory(
                servers.stream().mapToDouble(Procfs::mebibytes).sum(),
                databaseProcesses().mapToDouble(Procfs::mebibytes).sum());
    }

    /** Stops what was started, the last first, and deletes its data. */
    void stop() {
        try {
            for (AutoCloseable resource : started) {
                resource.close();
            }
            FileSystemUtils.deleteRecursively(data());
        } catch (Exception e) {
            Benchmark.log("Cannot clean up in " + directory + ": " + e);
        }
    }

    private Stream<ProcessHandle> databaseProcesses() {
        return postmasters.stream().flatMap(postmaster -> Stream.concat(Stream.of(postmaster), postmaster.children()));
    }

    private static boolean succeeds(URI url, Request probe) throws IOException {
        try (Client client = new Client(List.of(url))) {
            client.call(probe);
            return true;
        } catch (RuntimeException notYet) {
            return false;
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
