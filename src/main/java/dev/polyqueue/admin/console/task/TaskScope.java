package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageState;
import org.jspecify.annotations.Nullable;

/**
 * Limits a task to the matching messages that its user saw, and to those in flight only if the user asked for such
 * ones. Times are epoch milliseconds on the account's clock.
 *
 * @param searched the state that the user searched for
 * @param outcome how the archived messages that the user searched for have ended; null for any way
 * @param seenAt when the user listed the messages, or {@link #NOT_SEEN}
 * @param startedAt when the selection began
 */
record TaskScope(
        BulkAction action,
        boolean inDeadLetterGroup,
        MessageState searched,
        @Nullable ArchiveOutcome outcome,
        long seenAt,
        long startedAt) {

    static final long NOT_SEEN = Long.MAX_VALUE;

    enum Verdict {
        SELECT,
        /** Left to its consumer, and counted as skipped. */
        SKIP,
        IGNORE
    }

    Verdict verdictOn(FoundMessage found, long now) {
        MessageState state = found.state(now);
        if (state == MessageState.ARCHIVED) {
            boolean isNew = found.position().visibleAt() > Math.min(seenAt, startedAt);
            return isNew || wouldUndoRemoval(found) ? Verdict.IGNORE : Verdict.SELECT;
        }
        if (hasArrivedSince(found, state) || (action == BulkAction.RELEASE && state == MessageState.VISIBLE)) {
            return Verdict.IGNORE;
        }
        if (state != MessageState.IN_FLIGHT || isWantedInFlight(found)) {
            return Verdict.SELECT;
        }
        // A first receive moves a message to another bucket, where the selection may come across it a second time
        return found.firstReceivedAt() > startedAt ? Verdict.IGNORE : Verdict.SKIP;
    }

    /** An operator has deleted or replaced such a message on purpose, so it is replayed only if asked for. */
    private boolean wouldUndoRemoval(FoundMessage found) {
        return action == BulkAction.REPLAY && found.outcome() == ArchiveOutcome.REMOVED && outcome == null;
    }

    /** A dead letter can keep its send time, but is visible from its arrival. */
    private boolean hasArrivedSince(FoundMessage found, MessageState state) {
        boolean isDead = inDeadLetterGroup || found.message().deadLetterSource() != null;
        return found.message().sentAt() > seenAt
                || (isDead && state == MessageState.VISIBLE && found.position().visibleAt() > seenAt);
    }

    /** Only the first receive's time is stored, so a repeated receive since the user looked goes unnoticed. */
    private boolean isWantedInFlight(FoundMessage found) {
        return (action == BulkAction.RELEASE || searched == MessageState.IN_FLIGHT)
                && found.firstReceivedAt() <= Math.min(seenAt, startedAt);
    }
}
