package dev.polyqueue.api.aws.sqs.admin;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Blobs;
import dev.polyqueue.api.aws.sqs.message.MessageAttributeValue;
import dev.polyqueue.api.aws.sqs.message.SendMessageRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts messages from the console and the test tools to SendMessage requests. */
final class OutgoingMessages {

    static final List<String> TYPES = List.of("String", "Number", "Binary");

    private OutgoingMessages() {}

    /** @throws AwsException if a binary value is not Base64 */
    static SendMessageRequest request(OutgoingMessage message) {
        Map<String, MessageAttributeValue> attributes = new LinkedHashMap<>();
        message.attributes()
                .forEach(attribute -> attributes.put(Objects.toString(attribute.name(), ""), value(attribute)));
        String trace = message.systemAttribute(OutgoingMessage.AWS_TRACE);
        return new SendMessageRequest(
                null,
                Objects.toString(message.body(), ""),
                message.delay(),
                message.messageGroup(),
                message.deduplicationId(),
                attributes,
                trace == null
                        ? Map.of()
                        : Map.of(OutgoingMessage.AWS_TRACE, MessageAttributeValue.ofText("String", trace)));
    }

    private static MessageAttributeValue value(Attribute attribute) {
        String type = type(attribute.type());
        String value = attribute.value();
        return type.startsWith("Binary")
                ? MessageAttributeValue.ofBinary(type, value == null ? null : Blobs.decode(value, "BinaryValue"))
                : MessageAttributeValue.ofText(type, value);
    }

    /** Maps the attribute types of other APIs to those of SQS. The default is String. */
    private static String type(@Nullable String type) {
        if (type == null) {
            return "String";
        }
        return switch (type) {
            case "", "BOOLEAN" -> "String";
            case "STRING", "NUMBER", "BINARY" ->
                type.charAt(0) + type.substring(1).toLowerCase(Locale.ROOT);
            default -> type;
        };
    }
}
