package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in the life of a message.
 *
 * @param type the event type, such as {@code sent}; see the factory methods in {@link Events}
 * @param time the time on the account's clock
 * @param queue the queue's name; null for a topic event
 * @param consumerGroup the display name of the OCI consumer group, if the event is for one
 * @param topic the topic's name; null for a queue event
 * @param subscription the subscription's name, which in SNS is the last part of its ARN; null unless the event is for a
 *     single subscription
 * @param endpoint that subscription's queue or address, or the phone number that was published to
 * @param messageId the message ID; null if unknown
 * @param messageGroup the message group or OCI channel; null if the message has none
 * @param body the body as sent; null if the message was sent before the server started
 * @param decodedBody the body with Base64 and envelopes removed; equal to {@code body} if there are none
 * @param attributes the message attributes by name; binary values are in Base64
 * @param receiveCount the receive count at the time of the event
 * @param visibilityTimeout the new timeout of an {@code extended} event; null for other events
 * @param reason why a consumer group or subscription did not receive the message, how late a consumer was, why an
 *     invocation failed, or why a trigger's filter deleted the message; null for other events
 */
public record MessageEvent(
        String type,
        Instant time,
        @Nullable String queue,
        @Nullable String consumerGroup,
        @Nullable String topic,
        @Nullable String subscription,
        @Nullable String endpoint,
        @Nullable String messageId,
        @Nullable String messageGroup,
        @Nullable String body,
        @Nullable String decodedBody,
        Map<String, String> attributes,
        int receiveCount,
        @Nullable Duration visibilityTimeout,
        @Nullable String reason) {

    static MessageEvent of(JsonObject json) {
        Map<String, String> attributes = new LinkedHashMap<>();
        json.getObject("attributes", new JsonObject()).forEach((name, value) -> attributes.put(name, value.toString()));
        return new MessageEvent(
                json.getString("type"),
                Instant.parse(json.getString("time")),
                json.getString("queue"),
                json.getString("consumerGroup"),
                json.getString("topic"),
                json.getString("subscription"),
                json.getString("endpoint"),
                json.getString("messageId"),
                json.getString("messageGroup"),
                json.getString("body"),
                json.getString("decodedBody", json.getString("body")),
                Collections.unmodifiableMap(attributes),
                json.getInt("receiveCount"),
                json.has("visibilityTimeout") ? Duration.ofSeconds(json.getLong("visibilityTimeout")) : null,
                json.getString("reason"));
    }
}
