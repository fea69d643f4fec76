package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * One of a message's {@link Attempts}. Times are epoch milliseconds on the account's clock.
 *
 * @param number the receive count, including this receive. For a failed push, the number of tries
 * @param consumer see {@link Caller#name}; empty if unknown
 * @param hiddenUntil the end of its visibility timeout, after all changes; {@link #UNKNOWN} if that was not kept
 * @param changedAt when {@code end} was recorded; 0 for {@link End#NONE}
 * @param late the consumer's late delete, or else its latest late extension
 * @param error why the function or the push failed
 */
public record DeliveryAttempt(
        int number,
        long receivedAt,
        String consumer,
        long hiddenUntil,
        End end,
        long changedAt,
        @Nullable Late late,
        @Nullable String error) {

    /** Stands for a time that was not kept. */
    public static final long UNKNOWN = 0;

    /** The number of the entries that are no receive, which no receive count can equal. */
    private static final int NO_RECEIVE = -1;

    /** What is known about the end of an attempt. The ordinals are stored, so only append. */
    public enum End {
        /** Nothing: the visibility timeout is running, or has run out. */
        NONE,
        /** A consumer last set the timeout to 0. */
        RELEASED,
        /** A consumer last set the timeout to another value. */
        TIMEOUT_CHANGED,
        /** The server released the message, because the response may not have reached the consumer. */
        UNDELIVERED,
        RELEASED_IN_CONSOLE,
        /** A topic gave up on its subscriber. */
        PUSH_FAILED,
        /** The entry is no attempt, but the move to a dead-letter queue. */
        DEAD_LETTERED
    }

    /** What an attempt says about why its message was not deleted in time, from the least telling to the most. */
    public enum Evidence {
        NONE,
        VISIBILITY_CHANGE,
        LATE_EXTENSION,
        FAILURE,
        /** Outweighs everything else, because it shows that the message has been processed. */
        LATE_DELETE
    }

    /**
     * A delete or an extension that came after the visibility timeout.
     *
     * @param deadline the end of the timeout that it missed, or {@link #UNKNOWN}
     */
    public record Late(boolean deletes, long at, long deadline) {}

    /** An attempt that has just begun. */
    public static DeliveryAttempt received(int number, long now, String consumer, long hiddenUntil) {
        return new DeliveryAttempt(number, now, consumer, Math.max(now, hiddenUntil), End.NONE, 0, null, null);
    }

    /** The last try of a push. */
    public static DeliveryAttempt failedPush(int tries, long now, String subscription, @Nullable String error) {
        return new DeliveryAttempt(tries, now, subscription, now, End.PUSH_FAILED, now, null, error);
    }

    /** Stands for an attempt that is no longer stored. Its receipt knows nothing of later visibility changes. */
    static DeliveryAttempt provenBy(Receipt receipt) {
        return new DeliveryAttempt(receipt.receiveCount(), receipt.receivedAt(), "", UNKNOWN, End.NONE, 0, null, null);
    }

    static DeliveryAttempt move(long now) {
        return new DeliveryAttempt(NO_RECEIVE, now, "", now, End.DEAD_LETTERED, now, null, null);
    }

    public boolean isMove() {
        return end == End.DEAD_LETTERED;
    }

    public Evidence evidence() {
        if (late != null && late.deletes) {
            return Evidence.LATE_DELETE;
        }
        if (error != null || end == End.PUSH_FAILED) {
            return Evidence.FAILURE;
        }
        if (late != null) {
            return Evidence.LATE_EXTENSION;
        }
        return end == End.RELEASED || end == End.TIMEOUT_CHANGED ? Evidence.VISIBILITY_CHANGE : Evidence.NONE;
    }

    boolean isOf(Receipt receipt) {
        return number == receipt.receiveCount() && receivedAt == receipt.receivedAt();
    }

    /**
     * Whether a delete or an extension is late, and not a repetition of the one that is recorded. Deleting a dead
     * letter is late however the attempt ended, unless the consumer itself had given the message up.
     */
    boolean isNewlyLate(Receipt receipt, boolean hasMoved, boolean deletes, long now) {
        long deadline = hiddenUntil == UNKNOWN ? receipt.visibleAt() : hiddenUntil;
        boolean timedOut = (end == End.NONE || end == End.TIMEOUT_CHANGED) && receivedAt < deadline && deadline <= now;
        boolean isLate = hasMoved && deletes ? end != End.RELEASED : timedOut;
        return isLate && (late == null || !late.deletes && (deletes || late.deadline != hiddenUntil));
    }

    DeliveryAttempt withLate(boolean deletes, long now) {
        return new DeliveryAttempt(
                number, receivedAt, consumer, hiddenUntil, end, changedAt, new Late(deletes, now, hiddenUntil), error);
    }

    DeliveryAttempt withError(String text) {
        return new DeliveryAttempt(number, receivedAt, consumer, hiddenUntil, end, changedAt, late, text);
    }
}
