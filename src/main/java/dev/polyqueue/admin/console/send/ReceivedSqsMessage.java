package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import dev.polyqueue.engine.queue.Api;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/** A message as {@code aws sqs receive-message} prints it. */
@JsonIgnoreProperties({"ReceiptHandle", "MD5OfBody", "MD5OfMessageAttributes"})
record ReceivedSqsMessage(
        @JsonProperty("MessageId") @Nullable String id,
        @JsonProperty("Body") String body,
        @JsonProperty("Attributes") @Nullable Map<String, @Nullable String> systemAttributes,
        @JsonProperty("MessageAttributes") @Nullable Map<String, @Nullable Value> attributes) {

    /** SQS reserves the lists, and leaves them empty. */
    @JsonIgnoreProperties({"StringListValues", "BinaryListValues"})
    record Value(
            @JsonProperty("DataType") @Nullable String type,
            @JsonProperty("StringValue") @Nullable String text,
            @JsonProperty("BinaryValue") @Nullable String base64) {}

    FileMessage at(FilePlace place) {
        Map<String, @Nullable String> system = Objects.requireNonNullElse(systemAttributes, Map.of());
        // The message ID replaces the deduplication ID, which a later message may have used again
        OutgoingMessage message = new OutgoingMessage(
                body,
                attributes == null
                        ? List.of()
                        : attributes.entrySet().stream()
                                .map(each -> attribute(each.getKey(), each.getValue()))
                                .toList(),
                null,
                null,
                null,
                system.get("MessageGroupId"),
                id == null ? system.get("MessageDeduplicationId") : null,
                system);
        return new FileMessage(
                place,
                message,
                Api.SQS.name(),
                id,
                system.containsKey("ApproximateReceiveCount"),
                system.containsKey("DeadLetterQueueSourceArn"),
                // With the body, so that edited copies of one message all count
                id == null
                        ? null
                        : ByteBuffer.wrap(DigestUtils.sha256(id + " " + body)).getLong());
    }

    private static Attribute attribute(String name, @Nullable Value value) {
        return value == null
                ? new Attribute(name, null, null)
                : new Attribute(name, value.type, value.text == null ? value.base64 : value.text);
    }
}
