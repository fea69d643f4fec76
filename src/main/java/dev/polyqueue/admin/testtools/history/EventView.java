package dev.polyqueue.admin.testtools.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in a response.
 *
 * @param number grows with every event and request
 * @param type what happened in a queue: {@code sent} (also the arrival of a dead letter), {@code deduplicated}, {@code dropped},
 *     {@code received}, {@code extended}, {@code released}, {@code deadLettered}, {@code redriven}, {@code deleted},
 *     {@code expired} or {@code purged}; or in a topic: {@code published}, {@code pushed}, {@code pushFailed} or
 *     {@code pushAbandoned}
 * @param time by the clock of the account
 * @param api the API that the queue or the topic belongs to
 * @param queue absent in events of topics. The dead-letter queue of an OCI queue has its name followed by {@code -dlq}
 * @param queueKey selects the queue in the console's requests: its name, or the last part of its OCID
 * @param consumerGroup in OCI, the display name of the consumer group, or of that whose dead-letter queue it is. Absent if a message
 *     was sent to several
 * @param consumerGroups those that a message was sent to, if there are several
 * @param subscription the one that the message was pushed to
 * @param messageId as the API shows it; absent if unknown
 * @param body absent if the message was sent before the server's start
 * @param decodedBody what is inside the body, if that is Base64 or an envelope
 * @param attributes by name, in Base64 if they are binary
 * @param visibleAt when the message becomes visible
 * @param receiveCount how often the message had been received
 * @param client address of the client that received the message
 * @param deadLetterQueue where the message is now
 * @param attempt the number of this attempt to push the message, from 1
 * @param reason why the push failed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventView(
        long number,
        String type,
        Instant time,
        String api,
        String account,
        String region,
        @Nullable String queue,
        @Nullable String queueKey,
        @Nullable String consumerGroup,
        @Nullable List<String> consumerGroups,
        @Nullable String topic,
        @Nullable String subscription,
        @Nullable String messageId,
        @Nullable String messageGroup,
        @Nullable String body,
        @Nullable String decodedBody,
        @Nullable Map<String, String> attributes,
        @Nullable Instant visibleAt,
        @Nullable Integer receiveCount,
        @Nullable String client,
        @Nullable String deadLetterQueue,
        @Nullable Integer attempt,
        @Nullable String reason) {

    public static EventView of(MessageEvent event, SourceNames names) {
        TracedMessage message = event.message();
        EventSource source = event.source();
        boolean inTopic = source instanceof InTopic;
        byte[] body = message.body();
        List<String> consumerGroups = names.consumerGroups(source);
        Integer attempts = event.attempts() == 0 ? null : event.attempts();
        return new EventView(
                event.number(),
                event.type().label(),
                Instant.ofEpochMilli(event.time()),
                source.dialect().name(),
                source.account(),
                source.region(),
                inTopic ? null : names.name(source),
                source instanceof InQueue in ? in.queue().key().name() : null,
                consumerGroups.size() == 1 ? consumerGroups.get(0) : null,
                consumerGroups.size() > 1 ? consumerGroups : null,
                inTopic ? names.name(source) : null,
                source instanceof InTopic in && event.type() != EventType.PUBLISHED
                        ? in.subscriptions().get(0)
                        : null,
                names.messageId(event),
                message.messageGroup(),
                body == null ? null : new String(body, StandardCharsets.UTF_8),
                body == null ? null : MessageBodies.decoded(body),
                attributes(message),
                event.visibleAt() == 0 ? null : Instant.ofEpochMilli(event.visibleAt()),
                inTopic ? null : attempts,
                inTopic ? null : event.detail(),
                source instanceof InQueue in && event.type() == EventType.DEAD_LETTERED
                        ? names.deadLetterQueue(in)
                        : null,
                inTopic ? attempts : null,
                inTopic ? event.detail() : null);
    }

    /** The same event without what is true of all events of its message. */
    public EventView withoutMessage() {
        return new EventView(
                number,
                type,
                time,
                api,
                account,
                region,
                queue,
                queueKey,
                consumerGroup,
                consumerGroups,
                topic,
                subscription,
                null,
                null,
                null,
                null,
                null,
                visibleAt,
                receiveCount,
                client,
                deadLetterQueue,
                attempt,
                reason);
    }

    private static @Nullable Map<String, String> attributes(TracedMessage message) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Attribute attribute : message.attributes().user()) {
            values.put(attribute.name(), attribute.textOrBase64());
        }
        return values.isEmpty() ? null : values;
    }
}
