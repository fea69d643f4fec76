package dev.polyqueue.engine.idempotency;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What a request finds when it claims its key. */
public sealed interface KeyClaim {

    /** The key was free. The caller makes the change, and then tells {@link IdempotencyService} how it ended. */
    record Granted(String id, UUID attempt) implements KeyClaim {}

    /** The answer to the attempt that made the change. */
    record Answer(int status, @Nullable String contentType, byte[] body) implements KeyClaim {}

    /** The key is taken, and has no answer for this request. */
    enum Taken implements KeyClaim {
        IN_PROGRESS,
        OUTCOME_UNKNOWN,
        BY_ANOTHER_REQUEST
    }
}
