package dev.polyqueue.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message to send through any API, in the format that the console uses to show messages. Read-only fields such as
 * the ID are ignored, so an exported message can be sent again unchanged. Each API decides which fields are required.
 *
 * @param attributes in any order
 * @param delay seconds until the message becomes visible; null to use the queue's delay
 * @param systemAttributes only the trace context is used: {@code AWSTraceHeader} in SQS, and {@code traceparent},
 *     {@code tracestate} and {@code baggage} in MNS
 */
@JsonIgnoreProperties({
    "id",
    "key",
    "state",
    "size",
    "sent",
    "visibleAt",
    "receiveCount",
    "firstReceived",
    "deadLetterSource",
    "archived",
    "replayOf",
    "api",
    "attempts",
    "cause",
    "history"
})
public record OutgoingMessage(
        @Nullable String body,
        @Nullable List<Attribute> attributes,
        @Nullable Integer delay,
        @Nullable Integer priority,
        @Nullable String channel,
        @Nullable String messageGroup,
        @Nullable String deduplicationId,
        @Nullable Map<String, @Nullable String> systemAttributes) {

    /** The system attribute that holds the trace context in SQS. */
    public static final String AWS_TRACE = "AWSTraceHeader";

    /** Those that hold it in MNS. */
    public static final List<String> MNS_TRACE = List.of("traceparent", "tracestate", "baggage");

    /**
     * An attribute, which OCI Queue calls a custom property and MNS a user property.
     *
     * @param type the API's name for the type; null for text
     * @param value in Base64 if the type is binary
     */
    @JsonIgnoreProperties("binary")
    public record Attribute(
            @Nullable String name,
            @Nullable String type,
            @Nullable String value) {

        /** Whether a text has the form of a binary value: Base64 with its padding. */
        public static boolean isBase64(String text) {
            return text.length() % 4 == 0 && text.matches("[A-Za-z0-9+/]*+={0,2}");
        }
    }

    /** The optional message fields, of which each API supports some. */
    public enum Field {
        @JsonProperty("delay")
        DELAY,
        @JsonProperty("priority")
        PRIORITY,
        @JsonProperty("channel")
        CHANNEL,
        @JsonProperty("messageGroup")
        MESSAGE_GROUP,
        @JsonProperty("deduplicationId")
        DEDUPLICATION_ID
    }

    public OutgoingMessage {
        attributes = attributes == null ? List.of() : List.copyOf(attributes);
    }

    @Override
    public List<Attribute> attributes() {
        return Objects.requireNonNull(attributes);
    }

    /** The fields that have a value. */
    public Set<Field> fields() {
        Set<Field> fields = EnumSet.noneOf(Field.class);
        add(fields, Field.DELAY, delay);
        add(fields, Field.PRIORITY, priority);
        add(fields, Field.CHANNEL, channel);
        add(fields, Field.MESSAGE_GROUP, messageGroup);
        add(fields, Field.DEDUPLICATION_ID, deduplicationId);
        return fields;
    }

    private static void add(Set<Field> fields, Field field, @Nullable Object value) {
        if (value != null) {
            fields.add(field);
        }
    }

    /** A copy that keeps the body, the attributes and only the given fields. */
    public OutgoingMessage only(Set<Field> kept) {
        return new OutgoingMessage(
                body,
                attributes,
                kept.contains(Field.DELAY) ? delay : null,
                kept.contains(Field.PRIORITY) ? priority : null,
                kept.contains(Field.CHANNEL) ? channel : null,
                kept.contains(Field.MESSAGE_GROUP) ? messageGroup : null,
                kept.contains(Field.DEDUPLICATION_ID) ? deduplicationId : null,
                systemAttributes);
    }

    /** The value of a system attribute; null if there is none. */
    public @Nullable String systemAttribute(String name) {
        return systemAttributes == null ? null : systemAttributes.get(name);
    }

    /** A copy with the given system attributes, unless it has its own. */
    public OutgoingMessage orSystemAttributes(Map<String, String> others) {
        return systemAttributes != null
                ? this
                : new OutgoingMessage(
                        body,
                        attributes,
                        delay,
                        priority,
                        channel,
                        messageGroup,
                        deduplicationId,
                        new HashMap<>(others));
    }
}
