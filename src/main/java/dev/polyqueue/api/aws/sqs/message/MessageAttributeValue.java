package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The value of a message attribute (contract section 4.2). SQS reserves the lists, but does not support them. */
public record MessageAttributeValue(
        @Nullable String stringValue,
        byte @Nullable [] binaryValue,
        @QueryName("StringListValue") List<String> stringListValues,
        @QueryName("BinaryListValue") List<String> binaryListValues,
        @Nullable String dataType) {

    public static MessageAttributeValue ofText(String dataType, @Nullable String value) {
        return new MessageAttributeValue(value, null, List.of(), List.of(), dataType);
    }

    public static MessageAttributeValue ofBinary(String dataType, byte @Nullable [] value) {
        return new MessageAttributeValue(null, value, List.of(), List.of(), dataType);
    }

    static MessageAttributeValue of(Attribute stored) {
        return stored.binary()
                ? ofBinary(stored.type(), stored.value())
                : ofText(stored.type(), new String(stored.value(), StandardCharsets.UTF_8));
    }
}
