package dev.polyqueue.platform.postgres;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Starts the server, waits for it to end, and restarts it on the same port unless {@link #stopServer} has stopped it.
 *
 * <p>All of this happens in one thread, because the kernel stops the server when the thread that started it ends.
 */
final class ServerThread extends Thread {

    private static final Logger log = LoggerFactory.getLogger(ServerThread.class);
    private static final int PORTS_TO_TRY = 3;
    private static final Duration PREDECESSOR_TIMEOUT = Duration.ofSeconds(30);
    private static final long MAX_PAUSE_MILLIS = 5_000;

    /** How much later than PostgreSQL the JVM may react to a signal that both have received. */
    private static final long SIGNAL_DELAY_MILLIS = 200;

    private final Programs programs;
    private final Cluster cluster;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile int port;
    private volatile @Nullable PostgresProcess current;

    ServerThread(Programs programs, Cluster cluster) {
        super("postgres");
        this.programs = programs;
        this.cluster = cluster;
        setDaemon(true); // must not keep the JVM alive, but keeps running during shutdown
    }

    /** Starts the thread and returns once the server accepts connections. */
    void startAndWait() {
        start();
        try {
            started.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof EmbeddedPostgresException failure ? failure : e;
        }
    }

    int port() {
        return port;
    }

    long serverPid() {
        PostgresProcess process = current;
        if (process == null) {
            throw new IllegalStateException("PostgreSQL is not running");
        }
        return process.pid();
    }

    void stopServer() {
        closing.countDown();
        PostgresProcess process = current;
        if (process != null) {
            process.stop();
        }
        ended.join();
    }

    @Override
    public void run() {
        try {
            PostgresProcess.stopOrphan(programs, cluster);
            PostgresProcess process = startFirst();
            started.complete(null);
            while (process != null) {
                String hint = process.awaitEnd();
                process = isClosing() ? null : restart(hint);
            }
        } catch (RuntimeException | InterruptedException e) {
            if (!started.completeExceptionally(e)) {
                log.error("PostgreSQL cannot be restarted. Restart this server", e);
            }
        } finally {
            ended.complete(null);
        }
    }

    private PostgresProcess startFirst() throws InterruptedException {
        long deadline = System.nanoTime() + PREDECESSOR_TIMEOUT.toNanos();
        for (int portsTried = 1; ; ) {
            port = freePort();
            try {
                return launch();
            } catch (EmbeddedPostgresException e) {
                if (e.predecessorRemains() && !isClosing() && System.nanoTime() - deadline < 0) {
                    closing.await(200, TimeUnit.MILLISECONDS);
                } else if (!e.portTaken() || portsTried++ == PORTS_TO_TRY) {
                    throw e;
                }
            }
        }
    }

    private @Nullable PostgresProcess restart(String hint) throws InterruptedException {
        // Without setsid, Ctrl-C stops PostgreSQL too. Requests that are still running need it back
        closing.await(SIGNAL_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        boolean expected = isJvmShuttingDown();
        log.atLevel(expected ? Level.DEBUG : Level.ERROR)
                .log("PostgreSQL exited unexpectedly ({}). Restarting it on port {}", hint, port);
        long pause = 50;
        LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();
        while (!isClosing()) {
            try {
                PostgresProcess process = launch();
                log.atLevel(expected ? Level.DEBUG : Level.INFO).log("Restarted PostgreSQL on port {}", port);
                return process;
            } catch (EmbeddedPostgresException e) {
                // at first, child processes of the crashed server may still hold its shared memory
                if (pause > 1_000 && logLimiter.tryAcquire()) {
                    log.error("Cannot restart PostgreSQL, retrying: {}", e.getMessage(), e);
                } else {
                    log.debug("Cannot restart PostgreSQL yet", e);
                }
                closing.await(pause, TimeUnit.MILLISECONDS);
                pause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
            }
        }
        return null;
    }

    private PostgresProcess launch() throws InterruptedException {
        PostgresProcess process = PostgresProcess.start(programs, cluster, port);
        current = process;
        process.awaitReady();
        if (isClosing()) { // stopServer() may have run before there was a server to stop
            process.stop();
        }
        return process;
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    /** Java has no method that tells, but it refuses changes to its shutdown hooks once they have started. */
    private static boolean isJvmShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
