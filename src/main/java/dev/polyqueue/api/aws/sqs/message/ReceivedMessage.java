package dev.polyqueue.api.aws.sqs.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.Digests;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.protocol.Utf8Bytes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.Queue;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message in the result of ReceiveMessage, which AWS calls {@code Message}.
 *
 * @param attributes the system attributes that the receiver wants
 * @param messageAttributes the sender's attributes that the receiver wants
 */
public record ReceivedMessage(
        String messageId,
        String receiptHandle,
        @JsonProperty("MD5OfBody") String md5OfBody,
        Utf8Bytes body,
        @QueryName("Attribute") Map<String, String> attributes,
        @JsonProperty("MD5OfMessageAttributes") @Nullable String md5OfMessageAttributes,
        @QueryName("MessageAttribute") Map<String, MessageAttributeValue> messageAttributes) {

    /** The estimated bytes for a message's ID, receipt handle, digests and system attributes, with their markup. */
    private static final int MESSAGE_OVERHEAD = 600;

    private static final int ATTRIBUTE_OVERHEAD = 120;

    /** A delivery with all its attributes. */
    public static ReceivedMessage of(Queue queue, Delivery delivery, String receiptHandle) {
        Message message = delivery.message();
        return of(
                message,
                receiptHandle,
                SystemAttribute.values(
                        EnumSet.allOf(SystemAttribute.class),
                        queue,
                        message,
                        delivery.receiveCount(),
                        delivery.firstReceivedAt()),
                message.attributes().user());
    }

    static ReceivedMessage of(
            Message message, String receiptHandle, Map<String, String> systemAttributes, List<Attribute> attributes) {
        Map<String, MessageAttributeValue> values = new LinkedHashMap<>();
        attributes.forEach(attribute -> values.put(attribute.name(), MessageAttributeValue.of(attribute)));
        return new ReceivedMessage(
                MessageIds.messageId(message.id()),
                receiptHandle,
                Digests.md5(message.body()),
                new Utf8Bytes(message.body()),
                systemAttributes,
                attributes.isEmpty() ? null : Digests.ofAttributes(attributes),
                values);
    }

    /** An approximate upper bound on a message's size in a response, in any protocol. */
    static long renderedBytes(Message message) {
        long bytes = MESSAGE_OVERHEAD + MemoryBudget.escapedBytes(message.body());
        for (Attribute attribute : message.attributes().user()) {
            bytes += ATTRIBUTE_OVERHEAD
                    + attribute.name().length()
                    + attribute.type().length();
            bytes += attribute.binary()
                    ? attribute.value().length * 4L / 3
                    : MemoryBudget.escapedBytes(attribute.value());
        }
        return bytes;
    }
}
