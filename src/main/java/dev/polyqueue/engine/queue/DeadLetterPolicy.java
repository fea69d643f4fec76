package dev.polyqueue.engine.queue;

import java.util.List;
import java.util.stream.Stream;

/**
 * When a message becomes a dead letter, and what it is afterwards.
 *
 * <p>A message is <em>exhausted</em> when its consumer group has received it as often as
 * {@link Queue#maxReceiveCount} allows, and its last visibility timeout has ended. Until then, its consumer can still
 * delete it. While it has a usable target, no API delivers it again: a claim that meets one moves it to the dead-letter
 * target. The policies differ in whether it also moves if nobody receives from its queue.
 *
 * <p>An exhausted message stays where it is while another transaction has locked the target, or while another server
 * may still take back its last receive. If the target does not exist, or a {@code DeadLetterGuard} forbids the move,
 * the message is delivered like any other.
 */
public enum DeadLetterPolicy {

    /**
     * SQS: the message moves only when a receive meets it, and counts as visible in its queue until then. The target is
     * another queue of the same kind. The message keeps its ID and its receive count.
     */
    ON_RECEIVE,

    /**
     * OCI: the message moves as soon as it is exhausted. The target is its consumer group's dead-letter group, in the
     * same queue. The message keeps its ID and its receive count.
     */
    ON_TIMEOUT,

    /**
     * MNS: the message moves as soon as it is exhausted. The target is another queue of either kind. There it is a new
     * message, with a new ID, no receives, and properties that name its origin.
     */
    ON_TIMEOUT_AS_NEW_MESSAGE;

    static DeadLetterPolicy of(Provider provider) {
        return switch (provider) {
            case AWS -> ON_RECEIVE;
            case OCI -> ON_TIMEOUT;
            case ALIBABA -> ON_TIMEOUT_AS_NEW_MESSAGE;
        };
    }

    /**
     * Whether an exhausted message moves without a receive, which makes it <em>due</em>. A message that became due
     * within its retention period is a dead letter, however late it is moved.
     */
    public boolean movesOnTimeout() {
        return this != ON_RECEIVE;
    }

    public boolean createsNewMessage() {
        return this == ON_TIMEOUT_AS_NEW_MESSAGE;
    }

    /** The providers whose queues have this policy, for selecting them in the database. */
    public List<Provider> providers() {
        return Stream.of(Provider.values())
                .filter(provider -> of(provider) == this)
                .toList();
    }
}
