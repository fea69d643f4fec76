package dev.polyqueue.engine.topic;

import org.jspecify.annotations.Nullable;

/**
 * The result of one push attempt to an external endpoint.
 *
 * @param reason a human-readable explanation of why it failed or why nothing was sent; otherwise null
 */
public record AttemptResult(Status status, @Nullable String reason) {

    public static final AttemptResult ACCEPTED = new AttemptResult(Status.ACCEPTED, null);

    public enum Status {
        ACCEPTED,
        /** Another attempt may succeed. */
        FAILED,
        /** The push is not retried. */
        FAILED_PERMANENTLY,
        /**
         * The endpoint took the message but could not process it. Such failures have their own count and retries. The
         * message counts as handed over, so it is dropped after the last one, and never becomes a dead letter.
         */
        PROCESSING_FAILED
    }

    /** Nothing was sent, and the message counts as delivered. */
    public static AttemptResult discarded(String reason) {
        return new AttemptResult(Status.ACCEPTED, reason);
    }

    public static AttemptResult failed(@Nullable String reason) {
        return new AttemptResult(Status.FAILED, reason);
    }

    public static AttemptResult processingFailed(String reason) {
        return new AttemptResult(Status.PROCESSING_FAILED, reason);
    }

    public static AttemptResult failedPermanently(String reason) {
        return new AttemptResult(Status.FAILED_PERMANENTLY, reason);
    }
}
