package dev.polyqueue.launcher;

import dev.polyqueue.cache.CachedJar;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The kept server's end of the {@link ControlChannel}. It grants one lease at a time. */
public final class ControlServer {

    /** The system property through which the launcher passes the socket file. Only a kept server has it. */
    public static final String SOCKET_PROPERTY = "dev.polyqueue.launcher.socket";

    /** The system property through which the launcher passes the server's temporary directory. */
    public static final String DIRECTORY_PROPERTY = "dev.polyqueue.launcher.directory";

    private static final System.Logger log = System.getLogger("polyqueue");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The server's part in a lease. Calls never overlap. */
    public interface LeaseHandler {

        /**
         * Resets the server to a fresh state, and returns its URL. On any exception other than
         * {@link InvalidLeaseException}, the launcher replaces the server.
         *
         * @param directory the run's working directory
         * @param queueFiles the run's {@code POLYQUEUE_QUEUES}; empty if it has none
         * @throws InvalidLeaseException if the queue files have mistakes
         */
        String beginLease(Path directory, String queueFiles);

        /** Called after each {@link #beginLease}, even a failed one. */
        void endLease();
    }

    /** Deep enough for PostgreSQL's programs and its data directory, but not for the data files, which come and go. */
    private static final int FILE_DEPTH = 2;

    private final LeaseHandler handler;
    private final Semaphore free = new Semaphore(1);
    private volatile List<Path> files = List.of();
    private volatile String url = "";
    private volatile long idleSince = System.nanoTime();
    private volatile Duration keepTime = RunVariables.DEFAULT_KEEP_TIME;

    public ControlServer(LeaseHandler handler) {
        this.handler = handler;
    }

    /** Accepts connections until the process ends. */
    public void listen(Path file) throws IOException {
        CachedJar.retainRunningJar(); // the launcher does so only until its lease ends
        try (Stream<Path> tree = Files.walk(Path.of(System.getProperty(DIRECTORY_PROPERTY)), FILE_DEPTH)) {
            files = tree.toList();
        }
        ServerSocketChannel socket = bind(file);
        startThread(() -> accept(socket));
    }

    static ServerSocketChannel bind(Path file) throws IOException {
        Files.deleteIfExists(file);
        try {
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(file));
        } catch (UnsupportedOperationException e) {
            throw new IOException("This system does not support Unix domain sockets", e);
        }
    }

    /** Whether a test run currently holds the lease. */
    public boolean isLeased() {
        return free.availablePermits() == 0;
    }

    /** Returns true if the server has been idle for its whole keep time. It then grants no more leases. */
    public boolean expire() {
        return idle().compareTo(keepTime) >= 0 && free.tryAcquire();
    }

    private Duration idle() {
        return isLeased() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - idleSince);
    }

    private void accept(ServerSocketChannel socket) {
        try (socket) {
            while (true) {
                ControlChannel channel = new ControlChannel(socket.accept());
                startThread(() -> serve(channel));
            }
        } catch (IOException e) {
            log.log(Level.WARNING, "Cannot accept any more leases", e);
        }
    }

    private void serve(ControlChannel channel) {
        try (channel) {
            List<String> request = channel.receive(TIMEOUT);
            if (!request.get(0).equals(ControlChannel.LEASE)) {
                channel.send(new Status(url, isLeased(), idle()).toMessage());
            } else if (free.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) { // the last lease may be ending
                try {
                    lease(channel, Path.of(request.get(1)), request.get(2), Duration.parse(request.get(3)));
                } finally {
                    idleSince = System.nanoTime();
                    free.release();
                }
            }
        } catch (IOException | InterruptedException e) {
            log.log(Level.DEBUG, "A launcher disconnected", e);
        } catch (RuntimeException e) {
            log.log(Level.WARNING, "Cannot grant a lease", e);
        }
    }

    private void lease(ControlChannel channel, Path directory, String queueFiles, Duration keep) throws IOException {
        checkFiles();
        keepTime = keep;
        try {
            url = handler.beginLease(directory, queueFiles);
            channel.send(List.of(ControlChannel.GRANTED, url));
            channel.awaitClose();
        } catch (InvalidLeaseException e) {
            channel.send(List.of(ControlChannel.INVALID, String.valueOf(e.getMessage())));
        } finally {
            handler.endLease();
        }
    }

    /**
     * Anybody may empty the temporary directory between runs. A query would not reveal that, because PostgreSQL goes on
     * answering from its open files for up to a minute. The launcher replaces a server that fails this check.
     */
    private void checkFiles() {
        files.stream().filter(Files::notExists).findFirst().ifPresent(file -> {
            throw new IllegalStateException(file + " was deleted");
        });
    }

    private static void startThread(Runnable task) {
        Thread.ofPlatform().name("control").daemon().start(task);
    }
}
