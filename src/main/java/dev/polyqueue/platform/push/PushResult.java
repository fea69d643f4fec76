package dev.polyqueue.platform.push;

import dev.polyqueue.engine.EngineException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The result of posting a message.
 *
 * @param status the HTTP status; 0 if there was no response
 * @param failure a readable reason why the endpoint did not accept the message; null for a 2xx status
 */
public record PushResult(int status, @Nullable String failure) {

    static PushResult answered(int status) {
        return new PushResult(status, status / 100 == 2 ? null : "the endpoint returned status " + status);
    }

    /** @param timeout how long the endpoint had to answer */
    static PushResult unanswered(Throwable failure, Duration timeout) {
        return new PushResult(0, reason(EngineException.causeOf(failure), timeout));
    }

    private static String reason(Throwable cause, Duration timeout) {
        if (cause instanceof TimeoutException || cause instanceof InterruptedIOException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        if (cause instanceof UnknownHostException && !(cause instanceof ForbiddenHostException)) {
            return "unknown host";
        }
        if (cause instanceof ConnectException) {
            return "connection refused";
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
