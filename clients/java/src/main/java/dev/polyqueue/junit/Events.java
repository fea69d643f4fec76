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
 * <p>A queue is identified by its name, URL, ARN or OCID. The dead-letter queue of an OCI queue {@code orders} is
 * {@code orders-dlq}, and that of its consumer group {@code billing} is {@code billing-dlq}.
 *
 * <p>Unless {@link #raw} is set, body criteria also look inside Base64 and envelopes such as those of
 * SNS and CloudEvents. They never look inside a JSON string, so JSON that was serialized twice does not match.
 */
public final class Events {

    private final Map<String, Object> parameters;

    private Events(Map<String, Object> parameters) {
        this.parameters = parameters;
    }

    /** All events of the account. */
    public static Events anyEvent() {
        return new Events(Map.of());
    }

    /** All events of a queue. */
    public static Events inQueue(String queue) {
        return anyEvent().with("queue", queue);
    }

    /** All events of an SNS or MNS topic. */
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

    /** A consumer deleted a message. One that a trigger's filter discards is {@link #dropped} instead. */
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

    /** A consumer extended a message's visibility timeout. */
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

    /** A message was discarded, because it matched no filter of an OCI queue's consumer groups, or of a trigger. */
    public static Events dropped(String queue) {
        return inQueue(queue).type("dropped");
    }

    /** A Lambda function was invoked with a message, and failed. {@link MessageEvent#reason} quotes its error. */
    public static Events invokeFailed(String queue) {
        return inQueue(queue).type("invokeFailed");
    }

    /** A message was published to the topic. */
    public static Events published(String topic) {
        return inTopic(topic).type("published");
    }

    /**
     * Some of the topic's subscriptions did not get a message, because their filter does not match or they are not
     * confirmed. There is one such event per message; use {@link #subscription} to require a particular subscription.
     */
    public static Events skipped(String topic) {
        return inTopic(topic).type("skipped");
    }

    /** A message was pushed to a subscription. */
    public static Events pushed(String topic) {
        return inTopic(topic).type("pushed");
    }

    /** A message was pushed to this phone number, email address or URL, directly or by any topic. */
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

    /** The event concerns the OCI consumer group with this display name or OCID. */
    public Events consumerGroup(String name) {
        return with("consumerGroup", name);
    }

    /** The event concerns this subscription, given by its name, ARN, endpoint or queue name. */
    public Events subscription(String name) {
        return with("subscription", name);
    }

    /** The message has this ID. */
    public Events messageId(String id) {
        return with("messageId", id);
    }

    /** The message is in this message group. */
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
     * The body is JSON and has this value at the path. Types are compared, so {@code 10} does not match {@code "10"}.
     *
     * @param path a dotted path, such as {@code id} or {@code customer.emails.0}
     * @param value a string, number, boolean or null, or a map or collection of those. Anything else, such as a UUID,
     *     stands for the string that its {@code toString()} returns
     */
    public Events field(String path, @Nullable Object value) {
        boolean isJson = value == null
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Map
                || value instanceof Collection;
        return with("body." + path, JsonWriter.string(isJson ? value : String.valueOf(value)));
    }

    /**
     * Compares {@link #body}, {@link #bodyContains} and {@link #field} only with the body as it was sent. Use it if the
     * consumer neither decodes Base64 nor unwraps an envelope.
     */
    public Events raw() {
        return with("raw", true);
    }

    /** The message has an attribute with this text, of any type but Number. */
    public Events attribute(String name, String value) {
        return with("attribute." + name, JsonWriter.string(Objects.requireNonNull(value, name)));
    }

    /** The message has an attribute with this value, of the type Number unless it is in OCI, which has no types. */
    public Events attribute(String name, Number value) {
        return with("attribute." + name, value);
    }

    /** For {@code expect}: this many events or more. The default is 1. */
    public Events atLeast(int count) {
        return with("atLeast", count);
    }

    /**
     * For {@code expect}: exactly this many events. Once that many are seen, the check waits for the application to
     * finish its messages, and counts again. It fails if any are still {@linkplain #allowPending unfinished} after
     * {@link #settle}.
     */
    public Events exactly(int count) {
        return with("exactly", count);
    }

    /** How long {@link #exactly} waits for the application to finish its messages. The default is 3 seconds. */
    public Events settle(Duration timeout) {
        return with("settle", timeout);
    }

    /**
     * Lets {@link #exactly} and {@code expectNone} pass although messages are unfinished, or nobody polls. A message is
     * unfinished if it was received and not deleted, awaits a push or its retry, or is visible or delayed in a queue or
     * consumer group that has been polled or has a trigger.
     */
    public Events allowPending() {
        return with("allowPending", true);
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
