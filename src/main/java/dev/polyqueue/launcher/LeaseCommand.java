package dev.polyqueue.launcher;

import dev.polyqueue.cache.CachedJar;
import dev.polyqueue.cache.JavaOptions;
import dev.polyqueue.cache.Processes;
import dev.polyqueue.cache.TemporaryDirectory;
import dev.polyqueue.cache.UserCache;
import dev.polyqueue.launcher.Slots.Choice;
import dev.polyqueue.launcher.Slots.Content;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code lease} command, which the test clients run. It obtains a server for one test run, prints
 * {@code POLYQUEUE_URL=} and the URL, and exits when its standard input is closed. The clients show the user any lines
 * that begin with {@code POLYQUEUE_NOTICE=}.
 */
final class LeaseCommand {

    private static final String URL = "POLYQUEUE_URL=";
    private static final String NOTICE = "POLYQUEUE_NOTICE=";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration CLEAN_TIMEOUT = Duration.ofMinutes(1);

    private final RunVariables variables;
    private final Duration keepTime;
    private final Path jar;
    private final CachedJar cachedJar;

    /** Stops a server that must not outlive this process: an ephemeral one, or one that is still starting. */
    private @Nullable Closeable cleanup;

    private boolean exiting;

    LeaseCommand(RunVariables variables) throws IOException {
        this.variables = variables;
        this.keepTime = variables.keepTime();
        this.jar = Launcher.runningJar("lease");
        this.cachedJar = CachedJar.of(jar);
    }

    /**
     * Holds a server until standard input is closed, then exits, even if the server is still starting.
     *
     * @throws IOException if no server can be started, or if an ephemeral one exits
     */
    void holdUntilInputEnds() throws IOException {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("cleanup").unstarted(this::cleanUp));
        Thread watcher = Thread.ofPlatform().name("standard-input").start(LeaseCommand::exitAtEndOfInput);
        Optional<UserCache> cache = variables.allowKeeping() ? UserCache.open() : Optional.empty();
        if (cache.isPresent()) {
            try {
                holdKeptServer(new Slots(cache.get().directory()), watcher);
            } catch (IOException e) {
                notice("Polyqueue cannot keep a server between test runs: " + e.getMessage());
            }
        }
        runEphemeralServer();
    }

    /** Returns at once if no slot is free. */
    private void holdKeptServer(Slots slots, Thread watcher) throws IOException {
        String identity = UserCache.key(String.join(
                "\n",
                cachedJar.checksum(),
                System.getProperty("java.home"),
                Runtime.version().toString(),
                System.getProperty("sun.jnu.encoding"), // the server must read the run's paths in the same way
                variables.settings().toString()));
        Optional<Choice> choice = slots.take(identity);
        if (choice.isEmpty()) {
            return;
        }
        Slot slot = choice.get().slot();
        try (ControlChannel _ = lease(choice.get(), identity)) {
            cachedJar.prepareInBackground();
            watcher.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            slot.unlock();
        }
    }

    private ControlChannel lease(Choice choice, String identity) throws IOException {
        Slot slot = choice.slot();
        if (choice.content() == Content.MATCHING_SERVER) {
            try {
                Files.write(slot.log(), new byte[0]); // so that the log does not grow with every run
                return request(slot);
            } catch (IOException e) {
                System.out.println("Replacing the kept server, which did not grant a lease: " + e);
            }
        }
        synchronized (this) { // an exit waits for this, or it would leave the replaced server half deleted
            notice("Polyqueue is starting a server and will keep it for later test runs. This can take a minute");
            slot.clear();
        }
        try {
            startKeptServer(slot, identity);
            return request(slot);
        } catch (IOException e) {
            if (Files.exists(slot.log())) {
                Files.copy(slot.log(), System.out);
            }
            runCleanup();
            slot.clear();
            throw e;
        }
    }

    /** Asks the slot's server for a lease, and prints its URL. The lease lasts until the channel is closed. */
    private ControlChannel request(Slot slot) throws IOException {
        ControlChannel channel = ControlChannel.connect(slot.socket());
        String directory = Path.of("").toAbsolutePath().toString();
        channel.send(List.of(ControlChannel.LEASE, directory, variables.queueFiles(), keepTime.toString()));
        List<String> answer = channel.receive(CLEAN_TIMEOUT);
        if (!answer.get(0).equals(ControlChannel.GRANTED)) {
            throw new InvalidLeaseException(answer.get(1));
        }
        System.out.println(URL + answer.get(1));
        return channel;
    }

    private void startKeptServer(Slot slot, String identity) throws IOException {
        ControlServer.bind(slot.socket()).close(); // fails early if the socket's path is too long
        Process process;
        synchronized (this) {
            Path directory = createDirectory();
            List<String> command = command(directory, "-D" + ControlServer.SOCKET_PROPERTY + "=" + slot.socket());
            int position = command.indexOf(jar.toString());
            if (position >= 0) { // the next build may replace or delete the run's jar
                command.set(
                        position,
                        Files.copy(jar, directory.resolve("polyqueue.jar")).toString());
            }
            command.addAll(0, Processes.prefix("/usr/bin/setsid")); // shields the server from Ctrl-C in this run
            process = builder(command, variables.ofKeptServer())
                    .directory(slot.directory().toFile()) // private, since PATH and the like can have relative entries
                    .redirectOutput(Redirect.appendTo(slot.log().toFile()))
                    .start();
            ServerProcess server = ServerProcess.of(process, directory);
            cleanup = () -> {
                server.end();
                slot.clear();
            };
            slot.describe(identity, server);
        }
        process.getOutputStream().close();
        if (!Polling.await(START_TIMEOUT, () -> !process.isAlive() || slot.isListening()) || !process.isAlive()) {
            throw new IOException("it did not start");
        }
        synchronized (this) {
            cleanup = null;
        }
    }

    /**
     * Runs a server for this test run only and forwards its output. If this process is killed, the server's standard
     * input is closed and it cleans up after itself.
     */
    private void runEphemeralServer() throws IOException {
        notice("Polyqueue is starting a server for this test run");
        Process process;
        synchronized (this) {
            Path directory = createDirectory();
            process = builder(command(directory), variables.ofEphemeralServer()).start();
            cleanup = ServerProcess.of(process, directory)::end;
        }
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                System.out.println(line);
                if (line.startsWith(URL)) {
                    cachedJar.prepareUntilExit();
                }
            }
        }
        synchronized (this) {
            if (!exiting) {
                throw new IOException("The server exited unexpectedly");
            }
        }
    }

    /** The caller holds the monitor until it has started the server, so that {@link #cleanUp} misses nothing. */
    private Path createDirectory() throws IOException {
        if (exiting) {
            throw new IOException("startup was aborted");
        }
        Path directory = TemporaryDirectory.create("polyqueue-");
        cleanup = () -> ServerProcess.tryToDelete(directory);
        return directory;
    }

    private List<String> command(Path directory, String... properties) {
        List<String> options = jvmOptions();
        if (!variables.hasGarbageCollectorOption()) { // Java refuses to start with two
            options.add("-XX:+UseSerialGC");
        }
        options.add("-D" + ControlServer.DIRECTORY_PROPERTY + "=" + directory);
        options.addAll(List.of(properties));
        List<String> command = cachedJar.command(options);
        command.add("--polyqueue.ephemeral=true");
        command.add("--spring.config.location=classpath:/"); // not the tested application's properties
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=0")); // whatever JAVA_TOOL_OPTIONS says
        return command;
    }

    /** Tunes the server for its first minute, and returns a mutable list. */
    private static List<String> jvmOptions() {
        List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
        // The quick compiler's default of 48 MB fills up within a few test runs, and requests fail while it is full
        options.add("-XX:ReservedCodeCacheSize=200m");
        // Code that runs once per test would otherwise be interpreted for the first 200 tests
        options.add("-XX:CompileThresholdScaling=0.1");
        options.add("-XX:-UsePerfData"); // a killed JVM would leave the file behind
        return options;
    }

    private static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !environment.containsKey(name));
        JavaOptions.removeAgents(builder.environment());
        return builder;
    }

    private synchronized void notice(String text) {
        if (!exiting) {
            System.out.println(NOTICE + text);
        }
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // a read error counts as the end of input
        }
        System.exit(0);
    }

    private synchronized void cleanUp() {
        exiting = true;
        try {
            runCleanup();
        } catch (IOException e) {
            System.err.println(e.getMessage());
        }
    }

    private synchronized void runCleanup() throws IOException {
        Closeable pending = cleanup;
        cleanup = null;
        if (pending != null) {
            pending.close();
        }
    }
}
