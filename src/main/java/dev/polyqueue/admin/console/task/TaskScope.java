package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageState;
import java.util.Optional;

/**
 * Limits a task to the matching messages that its user saw, in the state that they saw. Times are epoch milliseconds on
 * the account's clock.
 *
 * @param searched the state that the user searched for
 * @param seenAt when the user listed the messages, or {@link #NOT_SEEN}
 * @param startedAt when the selection began
 */
record TaskScope(BulkAction action, boolean inDeadLetterGroup, MessageState searched, long seenAt, long startedAt) {

    static final long NOT_SEEN = Long.MAX_VALUE;

    /** No message is visible from this time, so the task counts one with such a position as changed. */
    private static final long OUTDATED = Long.MIN_VALUE;

    /** The position under which a matching message is selected; empty to leave it out. */
    Optional<MessagePosition> positionOf(FoundMessage found, long now) {
        MessageState state = found.state(now);
        MessagePosition position = found.position();
        if (hasArrivedSince(found, state) || (action == BulkAction.RELEASE && state == MessageState.VISIBLE)) {
            return Optional.empty();
        }
        if (state != MessageState.IN_FLIGHT || wasSeenInFlight(found)) {
            return Optional.of(position);
        }
        // A first receive moves a message to another bucket, where the selection may come across it a second time
        return found.firstReceivedAt() > startedAt
                ? Optional.empty()
                : Optional.of(new MessagePosition(
                        position.bucket(), OUTDATED, position.id(), position.sequence(), position.messageGroup()));
    }

    /** A dead letter can keep its send time, but is visible from its arrival. */
    private boolean hasArrivedSince(FoundMessage found, MessageState state) {
        boolean isDead = inDeadLetterGroup || found.message().deadLetterSource() != null;
        return found.message().sentAt() > seenAt
                || (isDead && state == MessageState.VISIBLE && found.position().visibleAt() > seenAt);
    }

    /** Only the first receive's time is stored. In doubt, the consumer keeps it unless the user asked for such ones. */
    private boolean wasSeenInFlight(FoundMessage found) {
        if (action == BulkAction.RELEASE || searched == MessageState.IN_FLIGHT) {
            return found.firstReceivedAt() <= Math.min(seenAt, startedAt);
        }
        return seenAt != NOT_SEEN && found.receiveCount() == 1 && found.firstReceivedAt() < Math.min(seenAt, startedAt);
    }
}
