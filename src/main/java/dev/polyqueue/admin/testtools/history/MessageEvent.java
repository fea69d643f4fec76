package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Subscription;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a message.
 *
 * @param number increases with every event on this server; all events of one purge share a number
 * @param time epoch milliseconds of the account's clock
 * @param visibleAt when the message becomes visible, in epoch milliseconds; 0 if not applicable
 * @param attempts the receive count, or the number of push attempts
 * @param detail the receiving client's address, the reason for a failed or skipped push, a failed invocation, a late
 *     consumer or a drop by a trigger's filter, or the tag of a message that {@link #isNotSelected is not selected};
 *     otherwise null
 */
public record MessageEvent(
        long number,
        EventType type,
        long time,
        EventSource source,
        TracedMessage message,
        long visibleAt,
        int attempts,
        @Nullable String detail) {

    /** The detail of a {@code released} event that {@link #takesBackReceive}. */
    static final String RECEIVE_TAKEN_BACK = "it never reached a consumer, so the receive does not count";

    /** The detail of a {@code released} event that no consumer has caused. */
    static final String RELEASED_IN_CONSOLE = "by a user of the console";

    /** Part of the detail of a {@code pushAbandoned} event whose message has become a dead letter. */
    static final String PUSH_DEAD_LETTERED = "moved to the dead-letter queue ";

    /** The endings of a late event's detail if the test may have caused it. */
    static final String CLOCK_MOVED = ", and the test had moved the clock";

    static final String FAULT_INJECTED = ", and the test had injected a fault";

    /** Whether a consumer was late, although the test had neither moved the clock nor injected a fault meanwhile. */
    public boolean isLateByItself() {
        return type.isLate() && detail != null && !detail.endsWith(CLOCK_MOVED) && !detail.endsWith(FAULT_INJECTED);
    }

    /** Whether the server has released the message unseen, which cancels its latest {@code received} event. */
    public boolean takesBackReceive() {
        return type == EventType.RELEASED && RECEIVE_TAKEN_BACK.equals(detail);
    }

    /**
     * Whether subscriptions were skipped when the message was published. A function without an endpoint is skipped
     * later, in an attempt to push.
     */
    public boolean isNotSelected() {
        return type == EventType.SKIPPED && attempts == 0;
    }

    /**
     * Limits a {@code skipped} event to the matching subscriptions, possibly none. Other events are returned unchanged.
     */
    public MessageEvent narrowedTo(Predicate<Subscription> wanted) {
        if (type != EventType.SKIPPED || !(source instanceof InTopic in)) {
            return this;
        }
        InTopic some = new InTopic(
                in.topic(), in.subscriptions().stream().filter(wanted).toList());
        return new MessageEvent(number, type, time, some, message, visibleAt, attempts, detail);
    }

    /** The SNS protocol of a {@code pushed} event; null for other events. */
    @Nullable
    SubscriptionProtocol pushedBy() {
        if (type != EventType.PUSHED || source.api() != Api.SNS) {
            return null;
        }
        return source instanceof InTopic in
                ? SubscriptionAttributes.of(in.subscriptions().getFirst()).protocol()
                : SubscriptionProtocol.SMS;
    }

    /** Replaces the body of a pushed SNS message that has a text for each protocol with the text that was pushed. */
    public MessageEvent asDelivered() {
        byte[] body = message.body();
        SubscriptionProtocol protocol =
                message.attributes().system().containsKey(SnsMessage.STRUCTURE) ? pushedBy() : null;
        if (body == null || protocol == null) {
            return this;
        }
        String text = new SnsMessage(new Publication.Draft(body, message.attributes(), null, "")).text(protocol);
        TracedMessage delivered = new TracedMessage(
                message.id(),
                message.messageGroup(),
                text.getBytes(StandardCharsets.UTF_8),
                new Attributes(message.attributes().user(), Map.of()));
        return new MessageEvent(number, type, time, source, delivered, visibleAt, attempts, detail);
    }
}
