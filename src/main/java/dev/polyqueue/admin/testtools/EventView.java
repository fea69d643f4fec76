package dev.polyqueue.admin.testtools;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.MessageEvent.TracedMessage;
import dev.polyqueue.admin.testtools.MessageEvent.Type;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in a response.
 *
 * @param number grows with every event
 * @param type what happened: {@code sent}, {@code deduplicated}, {@code dropped}, {@code received}, {@code extended},
 *     {@code released}, {@code deadLettered}, {@code redriven}, {@code deleted}, {@code expired} or {@code purged}
 * @param time by the clock of the account
 * @param api the API that the queue belongs to
 * @param messageId as the API shows it; absent if unknown
 * @param body absent if the message was sent before the server's start
 * @param attributes by name, in Base64 if they are binary
 * @param visibleAt when the message becomes visible
 * @param receiveCount how often the message had been received
 * @param client address of the client that received the message
 * @param deadLetterQueue where the message is now
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventView(
        long number,
        String type,
        Instant time,
        String api,
        String queue,
        @Nullable String messageId,
        @Nullable String messageGroup,
        @Nullable String body,
        @Nullable Map<String, String> attributes,
        @Nullable Instant visibleAt,
        @Nullable Integer receiveCount,
        @Nullable String client,
        @Nullable String deadLetterQueue) {

    static EventView of(MessageEvent event, ApiNames apis) {
        TracedMessage message = event.message();
        Queue queue = event.queue();
        byte[] body = message.body();
        Redrive redrive = queue.settings().redrive();
        return new EventView(
                event.number(),
                event.type().label(),
                Instant.ofEpochMilli(event.time()),
                queue.key().dialect().name(),
                apis.queueName(queue),
                message.id() == 0 ? null : apis.messageId(queue, message.id()),
                message.messageGroup(),
                body == null ? null : new String(body, StandardCharsets.UTF_8),
                attributes(message),
                event.visibleAt() == 0 ? null : Instant.ofEpochMilli(event.visibleAt()),
                event.receiveCount() == 0 ? null : event.receiveCount(),
                event.client(),
                event.type() == Type.DEAD_LETTERED && redrive != null ? redrive.deadLetterQueue() : null);
    }

    /** The same event without what is true of all events of its message. */
    public EventView withoutMessage() {
        return new EventView(
                number,
                type,
                time,
                api,
                queue,
                null,
                null,
                null,
                null,
                visibleAt,
                receiveCount,
                client,
                deadLetterQueue);
    }

    private static @Nullable Map<String, String> attributes(TracedMessage message) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Attribute attribute : message.attributes().user()) {
            values.put(attribute.name(), attribute.textOrBase64());
        }
        return values.isEmpty() ? null : values;
    }
}
