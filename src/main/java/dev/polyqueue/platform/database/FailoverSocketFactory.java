package dev.polyqueue.platform.database;

import dev.polyqueue.engine.concurrent.Deadline;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.util.PSQLException;

/**
 * Gives each host of a URL its own {@code connectTimeout}. The driver shares one among them, so that a dead host leaves
 * the next one a millisecond, and it has no setting for that. It creates a factory for each login, by name.
 */
public final class FailoverSocketFactory extends LingeringSocketFactory {

    private final Duration hostTimeout;

    /** A host's time also covers a second attempt, which the driver makes without TLS if the first gets no answer. */
    private final Map<SocketAddress, Deadline> deadlines = new HashMap<>();

    private @Nullable Socket loginSocket;

    /** @param properties the connection's driver properties */
    public FailoverSocketFactory(Properties properties) throws PSQLException {
        this.hostTimeout = Duration.ofSeconds(PGProperty.CONNECT_TIMEOUT.getInt(properties));
    }

    @Override
    public Socket createSocket() throws IOException {
        return lingering(new Socket() {
            @Override
            public void connect(SocketAddress host, int driversTimeout) throws IOException {
                super.connect(host, timeoutMillis(this, host, driversTimeout));
            }
        });
    }

    private synchronized int timeoutMillis(Socket socket, SocketAddress host, int driversTimeout)
            throws SocketTimeoutException {
        if (loginSocket != null && !loginSocket.isClosed() && host.equals(loginSocket.getRemoteSocketAddress())) {
            return driversTimeout; // the login is over, and the driver wants to cancel a statement
        }
        loginSocket = socket;
        Deadline deadline = deadlines.computeIfAbsent(host, _ -> Deadline.after(hostTimeout));
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline.remainingNanos());
        if (millis <= 0) {
            throw new SocketTimeoutException("Connect timed out");
        }
        return Math.clamp(millis, 1, Integer.MAX_VALUE);
    }
}
