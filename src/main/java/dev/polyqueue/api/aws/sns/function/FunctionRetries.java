package dev.polyqueue.api.aws.sns.function;

import dev.polyqueue.engine.topic.Push;
import java.time.Duration;
import java.util.OptionalLong;

/** When Lambda retries an asynchronous invocation. Each method returns milliseconds, or nothing if no retry is left. */
public final class FunctionRetries {

    private static final int RETRIES_AFTER_ERRORS = 2;
    private static final Duration FIRST_PAUSE_AFTER_ERROR = Duration.ofMinutes(1);
    private static final Duration FIRST_PAUSE_IF_NOT_REACHED = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);
    private static final Duration MAX_EVENT_AGE = Duration.ofHours(6);

    /** More doublings than any pause needs to reach the maximum, and too few to overflow. */
    private static final int MAX_DOUBLINGS = 20;

    private FunctionRetries() {}

    /** The pause if this attempt ends with a function error. */
    public static OptionalLong afterError(Push push) {
        int errors = push.failureCounts().inProcessing();
        return errors < RETRIES_AFTER_ERRORS
                ? OptionalLong.of(doubled(FIRST_PAUSE_AFTER_ERROR, errors))
                : OptionalLong.empty();
    }

    /**
     * The pause if this attempt does not reach the function.
     *
     * @param now the account's time in epoch milliseconds
     */
    public static OptionalLong ifNotReached(Push push, long now) {
        long pause = doubled(FIRST_PAUSE_IF_NOT_REACHED, push.failureCounts().inDelivery());
        return now + pause - push.publication().publishedAt() <= MAX_EVENT_AGE.toMillis()
                ? OptionalLong.of(pause)
                : OptionalLong.empty();
    }

    private static long doubled(Duration first, int times) {
        return Math.min(first.toMillis() << Math.min(times, MAX_DOUBLINGS), MAX_PAUSE.toMillis());
    }
}
