package dev.polyqueue.engine;

import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A failure that every dialect maps to an error response. It has no stack trace, because it is an answer and not a bug. */
public abstract sealed class EngineException extends RuntimeException {

    private EngineException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }

    /** What went wrong, without the {@link CompletionException}s that the stages of a future put around it. */
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** The queue does not exist, or was deleted while the call ran. */
    public static final class QueueMissing extends EngineException {
        public QueueMissing() {
            super("the queue does not exist", null);
        }
    }

    /** The caller's copy of the queue is outdated: another node has changed the queue. Nothing was done. */
    public static final class QueueChanged extends EngineException {
        public QueueChanged() {
            super("the queue has changed", null);
        }
    }

    /** A receive cannot be repeated because some of its messages have been deleted or changed. */
    public static final class AttemptNotRepeatable extends EngineException {
        public AttemptNotRepeatable() {
            super("the receive cannot be repeated", null);
        }
    }

    /** Too many calls are already waiting, or their messages use up the memory budget. Nothing was done. */
    public static final class Overloaded extends EngineException {
        public Overloaded() {
            super("too many requests are waiting", null);
        }
    }

    /** The store failed or cannot be reached; whether the call took effect is unknown. */
    public static final class StoreUnavailable extends EngineException {

        private static final Logger log = LoggerFactory.getLogger(StoreUnavailable.class);

        /** Logs the cause, which callers treat as an outage. It can be an {@link OutOfMemoryError} that the JDBC driver has wrapped. */
        public StoreUnavailable(Throwable cause) {
            super("the store is unavailable", cause);
            log.debug("The store is unavailable", cause);
        }

        /** The failure of a request that comes too late for a server that is shutting down. */
        public static StoreUnavailable stopping() {
            return new StoreUnavailable(new IllegalStateException("the server is stopping"));
        }

        /** The failure of a request for a queue whose Citus worker does not answer. */
        public static StoreUnavailable unreachable() {
            return new StoreUnavailable(new IllegalStateException("the worker with these messages cannot be reached"));
        }

        /** The failure of a request that has waited too long for the database. */
        public static StoreUnavailable timedOut() {
            return new StoreUnavailable(new TimeoutException("the database did not get to the request in time"));
        }
    }
}
