package dev.polyqueue.engine;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A failure that every API maps to an error response. It has no stack trace, because it is expected and not a bug. */
public abstract sealed class EngineException extends RuntimeException
        permits AttemptNotRepeatableException,
                ChannelBusyException,
                DefinitionLimitException,
                OverloadedException,
                QueueChangedException,
                QueueNotFoundException,
                StoreUnavailableException {

    EngineException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }

    /** Unwraps the {@link CompletionException}s that the stages of a future put around a failure. */
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
