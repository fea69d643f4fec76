package dev.polyqueue.engine;

import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The store failed or cannot be reached; whether the call took effect is usually unknown. */
public final class StoreUnavailableException extends EngineException {

    private static final Logger log = LoggerFactory.getLogger(StoreUnavailableException.class);

    private final boolean rolledBack;

    /**
     * Logs the cause, which callers treat as an outage. It can be an {@link OutOfMemoryError} that the JDBC driver has
     * wrapped.
     */
    public StoreUnavailableException(Throwable cause) {
        this(cause, false);
        log.debug("The store is unavailable", cause);
    }

    private StoreUnavailableException(@Nullable Throwable cause, boolean rolledBack) {
        super("the store is unavailable", cause);
        this.rolledBack = rolledBack;
    }

    /** The same failure, of a transaction that never reached its commit. */
    public StoreUnavailableException asRolledBack() {
        return new StoreUnavailableException(getCause(), true);
    }

    /** Whether the failed transaction is known to have had no effect. */
    public boolean isRolledBack() {
        return rolledBack;
    }

    /** The failure of a request that arrives while the server is shutting down. */
    public static StoreUnavailableException stopping() {
        return new StoreUnavailableException(new IllegalStateException("the server is stopping"));
    }

    /** The failure of a request for a queue whose Citus worker does not answer. */
    public static StoreUnavailableException unreachable() {
        return new StoreUnavailableException(
                new IllegalStateException("the worker that holds these messages cannot be reached"));
    }

    /** The failure of a request that has waited too long for the database. */
    public static StoreUnavailableException timedOut() {
        return new StoreUnavailableException(new TimeoutException("the request timed out waiting for the database"));
    }
}
