package dev.polyqueue.junit;

import com.grack.nanojson.JsonWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects events for {@link Polyqueue#expect(Events)}, {@link Polyqueue#expectNone(Events)} and
 * {@link Polyqueue#events(Events)}, such as {@code sent("invoices").field("orderId", "42").exactly(1)}. Immutable.
 *
 * <p>Identify a queue by its name, URL, ARN or OCID. For an OCI queue named {@code orders}, the dead-letter queue is
 * {@code orders-dlq}. For its consumer group {@code billing}, it is {@code billing-dlq}.
 *
 * <p>Unless you call {@link #raw}, body criteria also match inside Base64 and inside envelopes such as SNS
 * notifications and CloudEvents. JSON that was serialized twice does not match.
 */
public final class Events {

    private final Map<String, Object> parameters;

    private Events(Map<String, Object> parameters) {
        this.parameters = parameters;
    }

    /** All events in the account. */
    public static Events anyEvent() {
        return new Events(Map.of());
    }

    /** All events in a queue. */
    public static Events inQueue(String queue) {
        return anyEvent().with("queue", queue);
    }

    /** All events in an SNS or MNS topic. */
    public static Events inTopic(String topic) {
        return anyEvent().with("topic", topic);
    }

    /** A message arrived in the queue, from a sender or as a dead letter. */
    public static Events sent(String queue) {
        return inQueue(queue).type("sent");
    }

    /** A message was delivered to a consumer. */
    public static Events received(String queue) {
        return inQueue(queue).type("received");
    }

    /** A consumer deleted a message. A message that a trigger's filter discards is {@link #dropped} instead. */
    public static Events deleted(String queue) {
        return inQueue(queue).type("deleted");
    }

    /** A message was moved from this queue to its dead-letter queue. */
    public static Events deadLettered(String queue) {
        return inQueue(queue).type("deadLettered");
    }

    /** A message was moved out of this dead-letter queue. */
    public static Events redriven(String queue) {
        return inQueue(queue).type("redriven");
    }

    /** A message's retention period ended. */
    public static Events expired(String queue) {
        return inQueue(queue).type("expired");
    }

    /** A message was purged. */
    public static Events purged(String queue) {
        return inQueue(queue).type("purged");
    }

    /** A consumer changed a message's visibility timeout to any value but 0, even a shorter one. */
    public static Events extended(String queue) {
        return inQueue(queue).type("extended");
    }

    /** A consumer made a message visible again. */
    public static Events released(String queue) {
        return inQueue(queue).type("released");
    }

    /**
     * A message was sent again and ignored as a duplicate. For a FIFO topic, use {@link #inTopic} and {@link #type}.
     */
    public static Events deduplicated(String queue) {
        return inQueue(queue).type("deduplicated");
    }

    /** A message was discarded because it matched no OCI consumer group's filter, or none of a trigger's filters. */
    public static Events dropped(String queue) {
        return inQueue(queue).type("dropped");
    }

    /** A consumer tried to delete a message after its visibility timeout. {@link MessageEvent#reason} says how late. */
    public static Events lateDelete(String queue) {
        return inQueue(queue).type("lateDelete");
    }

    /** Like {@link #lateDelete}, for an attempt to extend the visibility timeout. */
    public static Events lateExtension(String queue) {
        return inQueue(queue).type("lateExtension");
    }

    /** A Lambda function failed to process a message. {@link MessageEvent#reason} contains its error. */
    public static Events invokeFailed(String queue) {
        return inQueue(queue).type("invokeFailed");
    }

    /** A message was published to the topic. */
    public static Events published(String topic) {
        return inTopic(topic).type("published");
    }

    /**
     * Some of the topic's subscriptions did not receive a message, because their filters did not match or they are
     * unconfirmed. There is one such event per message. Use {@link #subscription} to require a particular subscription.
     */
    public static Events skipped(String topic) {
        return inTopic(topic).type("skipped");
    }

    /** A message was pushed to a subscription. */
    public static Events pushed(String topic) {
        return inTopic(topic).type("pushed");
    }

    /** A message was pushed to this phone number, email address or URL, directly or through any topic. */
    public static Events pushedTo(String endpoint) {
        return anyEvent().with("endpoint", endpoint).type("pushed");
    }

    /** An attempt to push a message failed. */
    public static Events pushFailed(String topic) {
        return inTopic(topic).type("pushFailed");
    }

    /** The final attempt to push a message failed. */
    public static Events pushAbandoned(String topic) {
        return inTopic(topic).type("pushAbandoned");
    }

    /** An attempt to push a confirmation to one of the topic's subscribers failed. */
    public static Events confirmationFailed(String topic) {
        return inTopic(topic).type("confirmationFailed");
    }

    /** The event has this type, such as {@code sent}. */
    public Events type(String type) {
        return with("type", type);
    }

    /** The event is for the OCI consumer group with this display name or OCID. */
    public Events consumerGroup(String name) {
        return with("consumerGroup", name);
    }

    /** The event is for this subscription, identified by its name, ARN, endpoint or queue name. */
    public Events subscription(String name) {
        return with("subscription", name);
    }

    /** The message has this ID. */
    public Events messageId(String id) {
        return with("messageId", id);
    }

    /** The message is in this message group or OCI channel. */
    public Events messageGroup(String name) {
        return with("messageGroup", name);
    }

    /** The message has this body. */
    public Events body(String text) {
        return with("body", text);
    }

    /** The body contains this text. */
    public Events bodyContains(String text) {
        return with("bodyContains", text);
    }

    /**
     * The body is JSON and has this value at the path. Types must match, so {@code 10} does not match {@code "10"}.
     *
     * @param path a dotted path, such as {@code id} or {@code customer.emails.0}
     * @param value a string, number, boolean or null, or a map or collection of those. Any other value, such as a UUID,
     *     is converted with {@code toString()}
     */
    public Events field(String path, @Nullable Object value) {
        Object json = switch (value) {
            case null -> null;
            case Number _, Boolean _, Map<?, ?> _, Collection<?> _ -> value;
            default -> String.valueOf(value);
        };
        return with("body." + path, JsonWriter.string(json));
    }

    /**
     * Compares {@link #body}, {@link #bodyContains} and {@link #field} only with the body as it was sent. Use it if the
     * consumer neither decodes Base64 nor unwraps an envelope.
     */
    public Events raw() {
        return with("raw", true);
    }

    /** The message has an attribute with this string value and any type except Number. */
    public Events attribute(String name, String value) {
        return with("attribute." + name, JsonWriter.string(Objects.requireNonNull(value, name)));
    }

    /** The message has an attribute of type Number with this value. OCI attributes are untyped, so they also match. */
    public Events attribute(String name, Number value) {
        return with("attribute." + name, value);
    }

    /** Makes {@code expect} require at least this many events. The default is 1. */
    public Events atLeast(int count) {
        return with("atLeast", count);
    }

    /**
     * Makes {@code expect} require exactly this many events. To catch extra ones, the check counts again after the
     * application has finished processing its messages. It fails if any messages are still
     * {@linkplain #allowPending unfinished} after {@link #settle}.
     */
    public Events exactly(int count) {
        return with("exactly", count);
    }

    /** How long {@link #exactly} waits for unfinished messages. The default is 3 seconds. */
    public Events settle(Duration timeout) {
        return with("settle", timeout);
    }

    /**
     * Lets {@link #exactly} and {@code expectNone} pass even if messages are unfinished or nothing polls. A message is
     * unfinished if it was received but not deleted, is waiting to be pushed, or is visible or delayed in a queue or
     * consumer group that has been polled or has a trigger.
     */
    public Events allowPending() {
        return with("allowPending", true);
    }

    /**
     * Lets {@code expectNone} pass even if a message only just misses the criteria: it has a similar name, such as
     * {@code order_id} for {@code orderId}, a value of another type, or one that differs only in case or separators.
     */
    public Events allowNearMiss() {
        return with("allowNearMiss", true);
    }

    private Events with(String name, Object value) {
        return new Events(TestTools.with(parameters, name, Objects.requireNonNull(value, name)));
    }

    Map<String, Object> parameters() {
        return parameters;
    }

    @Override
    public String toString() {
        return parameters.toString();
    }
}
