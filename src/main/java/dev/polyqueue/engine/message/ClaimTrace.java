package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * What the server needs to take back a receive. A receipt is not enough: under a frozen clock, the next receive can
 * have the same one.
 *
 * @param transactionId the claim's transaction, which is the row's {@code xmin} until the row changes again
 * @param fromBucket with {@code fromVisibleAt}, the message's position before the claim
 * @param attemptId the ID under which the receive is remembered, or null
 */
public record ClaimTrace(
        long transactionId,
        int fromBucket,
        long fromVisibleAt,
        @Nullable String attemptId) {

    ClaimTrace inAttempt(String id) {
        return new ClaimTrace(transactionId, fromBucket, fromVisibleAt, id);
    }
}
