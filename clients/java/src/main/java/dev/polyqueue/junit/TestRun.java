package dev.polyqueue.junit;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * What all tests of a JVM share: the server, and the order in which things end. Spring closes its cached contexts in a
 * shutdown hook, and hooks run concurrently. So this hook closes those contexts too, before their accounts and the
 * server.
 */
final class TestRun {

    private static final System.Logger log = System.getLogger(Polyqueue.class.getName());

    /** Less than the 30 seconds after which Surefire kills the JVM. */
    private static final Duration MAX_CLOSE = Duration.ofSeconds(20);

    /** The latest first. */
    private static final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

    private static volatile @Nullable LocalServer started;
    private static @Nullable RuntimeException startFailure;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(TestRun::end, "polyqueue-shutdown"));
    }

    private TestRun() {}

    /** The URL of the server, which is started if necessary. */
    static URI server() {
        return TestSettings.find("url").map(TestRun::parse).orElseGet(TestRun::localServer);
    }

    private static URI parse(String url) {
        try {
            if (url.matches("https?://.+")) {
                return new URI(url);
            }
        } catch (URISyntaxException e) {
            // refused below without this text, which would show a password
        }
        throw new IllegalArgumentException("POLYQUEUE_URL must be a URL such as http://localhost:9324");
    }

    private static synchronized URI localServer() {
        if (startFailure != null) { // or every test would wait for another attempt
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
        System.err.println("Polyqueue is starting a container of " + image.get());
        try {
            return ServerContainer.start(image.get());
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "POLYQUEUE_IMAGE needs the dependency org.testcontainers:testcontainers", e);
        }
    }

    /** Closes something when the JVM exits, before everything that was added earlier. */
    static void closeAtExit(AutoCloseable resource) {
        open.push(resource);
    }

    static void forget(AutoCloseable resource) {
        open.remove(resource);
    }

    private static void end() {
        Thread closer = new Thread(TestRun::closeAll, "polyqueue-close");
        closer.setDaemon(true);
        closer.start();
        try {
            closer.join(MAX_CLOSE.toMillis());
        } catch (InterruptedException e) {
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
