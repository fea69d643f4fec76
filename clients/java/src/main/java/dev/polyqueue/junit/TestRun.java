package dev.polyqueue.junit;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Holds the server that all tests in a JVM share, and orders the cleanup at exit. Spring closes its cached contexts in
 * a shutdown hook, and hooks run concurrently. This class's hook therefore closes those contexts itself, then their
 * accounts, then the server.
 */
final class TestRun {

    private static final System.Logger log = System.getLogger(Polyqueue.class.getName());

    /** Less than the 30 seconds after which Surefire kills the JVM. */
    private static final Duration MAX_CLOSE = Duration.ofSeconds(20);

    /** The resources to close at exit, newest first. */
    private static final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

    private static final AtomicBoolean warnedOfSettings = new AtomicBoolean();

    private static volatile @Nullable LocalServer started;
    private static @Nullable RuntimeException startFailure;

    static {
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("polyqueue-shutdown").unstarted(TestRun::end));
    }

    private TestRun() {}

    /** Returns the server's URL, starting a server if necessary. */
    static URI server() {
        Optional<String> url = TestSettings.find("url");
        if (url.isEmpty()) {
            return localServer();
        }
        Set<String> settings = TestSettings.ofServer().keySet();
        if (!settings.isEmpty() && !warnedOfSettings.getAndSet(true)) {
            System.err.println("Polyqueue cannot apply " + String.join(", ", settings)
                    + ", because its server is already running. Apply these settings when you start that server");
        }
        return parse(url.get());
    }

    private static URI parse(String url) {
        try {
            if (url.matches("https?://.+")) {
                return new URI(url);
            }
        } catch (URISyntaxException _) {
            // refused below; this exception's message could reveal a password
        }
        throw new IllegalArgumentException("POLYQUEUE_URL must be a URL such as http://localhost:9324");
    }

    private static synchronized URI localServer() {
        if (startFailure != null) { // Fail fast, or every test would wait for another attempt
            throw new IllegalStateException(startFailure.getMessage(), startFailure.getCause());
        }
        LocalServer server = started;
        if (server == null) {
            try {
                server = start();
            } catch (RuntimeException e) {
                startFailure = e;
                throw e;
            }
            started = server;
        }
        return server.url();
    }

    private static LocalServer start() {
        Optional<String> image = TestSettings.find("image");
        if (image.isEmpty()) {
            return ServerProcess.start(ServerJar.find());
        }
        System.err.println("Polyqueue is starting a container from " + image.get());
        try {
            return ServerContainer.start(image.get());
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "POLYQUEUE_IMAGE requires the dependency org.testcontainers:testcontainers", e);
        }
    }

    /** Closes a resource when the JVM exits, in reverse order of registration. */
    static void closeAtExit(AutoCloseable resource) {
        open.push(resource);
    }

    static void forget(AutoCloseable resource) {
        open.remove(resource);
    }

    private static void end() {
        Thread closer = Thread.ofPlatform().name("polyqueue-close").daemon().start(TestRun::closeAll);
        try {
            closer.join(MAX_CLOSE.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        LocalServer server = started;
        if (server != null) {
            server.stop();
        }
    }

    private static void closeAll() {
        for (AutoCloseable resource = open.poll(); resource != null; resource = open.poll()) {
            try {
                resource.close();
            } catch (Exception e) {
                log.log(Level.WARNING, "Cannot clean up after the tests", e);
            }
        }
    }
}
