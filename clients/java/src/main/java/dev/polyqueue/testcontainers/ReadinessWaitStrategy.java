package dev.polyqueue.testcontainers;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Instant;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

/**
 * Waits until the server is ready. Testcontainers' own strategies would wait minutes for a server that has refused a
 * setting or a queue file, and then not say why.
 */
final class ReadinessWaitStrategy extends AbstractWaitStrategy {

    private static final String CANNOT_START = "Cannot start.";
    private static final int REQUEST_TIMEOUT_MILLIS = 5000;
    private static final int PAUSE_MILLIS = 200;

    /** The server exited while it was starting. The message quotes its log. */
    static final class ExitedException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        ExitedException(String log) {
            super("The Polyqueue container did not start: " + log.substring(Math.max(0, log.indexOf(CANNOT_START))));
        }
    }

    @Override
    protected void waitUntilReady() {
        Instant deadline = Instant.now().plus(startupTimeout);
        while (!isReady()) {
            if (!waitStrategyTarget.isRunning()) {
                throw new ExitedException(waitStrategyTarget.getLogs());
            }
            if (Instant.now().isAfter(deadline)) {
                throw new ContainerLaunchException("Polyqueue was not ready in " + startupTimeout.toSeconds() + " s");
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ContainerLaunchException("Interrupted while Polyqueue was starting", e);
            }
        }
    }

    private boolean isReady() {
        URI readiness = PolyqueueContainer.endpointOf(waitStrategyTarget).resolve("/actuator/health/readiness");
        try {
            HttpURLConnection connection = (HttpURLConnection) readiness.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(REQUEST_TIMEOUT_MILLIS);
            connection.setReadTimeout(REQUEST_TIMEOUT_MILLIS);
            try {
                return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                connection.disconnect();
            }
        } catch (IOException _) {
            return false;
        }
    }
}
