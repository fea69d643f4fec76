package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * What the server needs to take back or confirm a receive. A receipt is not enough: under a frozen clock, the next
 * receive can have the same one.
 *
 * @param changeId the row's {@code change_id}, until it is claimed again or its visibility is changed
 * @param unconfirmed whether the receive must be confirmed when it is handed out, because it is the last attempt
 * @param attemptId the ID under which the receive is remembered, or null
 */
public record ClaimTrace(
        long changeId, boolean unconfirmed, @Nullable String attemptId) {

    ClaimTrace inAttempt(String id) {
        return new ClaimTrace(changeId, unconfirmed, id);
    }
}
