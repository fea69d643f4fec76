package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.Queue;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The message system attributes that a receiver can request (contract section 4.4). */
enum SystemAttribute {
    SENDER_ID(
            "SenderId",
            (queue, seen) -> Objects.requireNonNullElse(
                    stored(seen, MessageDraft.SENDER_ID), queue.key().account())),
    SENT_TIMESTAMP("SentTimestamp", (_, seen) -> Long.toString(seen.message().sentAt())),
    APPROXIMATE_RECEIVE_COUNT("ApproximateReceiveCount", (_, seen) -> Integer.toString(seen.receiveCount())),
    APPROXIMATE_FIRST_RECEIVE_TIMESTAMP(
            "ApproximateFirstReceiveTimestamp", (_, seen) -> Long.toString(seen.firstReceivedAt())),
    MESSAGE_GROUP_ID("MessageGroupId", (_, seen) -> {
        String group = seen.message().messageGroup();
        return group != null ? group : stored(seen, MessageDraft.MESSAGE_GROUP_ID);
    }),
    /**
     * In a FIFO dead-letter queue this is the message ID, because the original deduplication IDs may collide (contract
     * section 5.7).
     */
    MESSAGE_DEDUPLICATION_ID(
            "MessageDeduplicationId",
            (queue, seen) -> queue.isFifo() && seen.message().deadLetterSource() != null
                    ? MessageIds.messageId(seen.message().id())
                    : stored(seen, MessageDraft.MESSAGE_DEDUPLICATION_ID)),
    SEQUENCE_NUMBER(
            "SequenceNumber",
            (queue, seen) ->
                    queue.isFifo() ? MessageIds.sequenceNumber(seen.message().sequence()) : null),
    AWS_TRACE_HEADER(MessageAttribute.TRACE_HEADER, (_, seen) -> stored(seen, MessageAttribute.TRACE_HEADER)),
    DEAD_LETTER_QUEUE_SOURCE_ARN("DeadLetterQueueSourceArn", (queue, seen) -> {
        String source = seen.message().deadLetterSource();
        return source == null ? null : QueueArn.of(queue.key().sibling(source)).toString();
    });

    private static final String ALL = "All";

    private record MessageWithReceives(Message message, int receiveCount, long firstReceivedAt) {}

    /** Returns the value, or null if the message has none. */
    @FunctionalInterface
    private interface Reader {
        @Nullable
        String read(Queue queue, MessageWithReceives seen);
    }

    private final String wireName;
    private final Reader reader;

    SystemAttribute(String wireName, Reader reader) {
        this.wireName = wireName;
        this.reader = reader;
    }

    /** The attributes with the given names; unknown names are ignored. */
    static Set<SystemAttribute> named(List<String> names) {
        Set<SystemAttribute> named = EnumSet.noneOf(SystemAttribute.class);
        for (SystemAttribute attribute : values()) {
            if (names.contains(attribute.wireName) || names.contains(ALL)) {
                named.add(attribute);
            }
        }
        return named;
    }

    static Map<String, String> values(
            Set<SystemAttribute> wanted, Queue queue, Message message, int receiveCount, long firstReceivedAt) {
        if (wanted.isEmpty()) {
            return Map.of();
        }
        MessageWithReceives seen = new MessageWithReceives(message, receiveCount, firstReceivedAt);
        Map<String, String> values = new LinkedHashMap<>();
        for (SystemAttribute attribute : wanted) {
            String value = attribute.reader.read(queue, seen);
            if (value != null) {
                values.put(attribute.wireName, value);
            }
        }
        return values;
    }

    private static @Nullable String stored(MessageWithReceives seen, String name) {
        return seen.message().attributes().system().get(name);
    }
}
