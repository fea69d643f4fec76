package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.OutgoingMessage;
import dev.polyqueue.platform.web.OutgoingMessage.Attribute;
import dev.polyqueue.api.aws.sqs.MessageDraft.CheckedMessage;
import dev.polyqueue.api.aws.sqs.protocol.JsonProtocol;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads messages that do not come from clients of this API as if they were the parameters of a SendMessage. */
final class OutgoingMessages {

    static final List<String> TYPES = List.of("String", "Number", "Binary");

    private OutgoingMessages() {}

    /** @throws InvalidRequest with the error that a client would get */
    static CheckedMessage check(Queue queue, OutgoingMessage message) {
        try {
            MessageDraft draft = MessageDraft.read(JsonProtocol.parameters(parameters(message)));
            return SendMessage.check(queue, draft, queue.account(), null);
        } catch (SqsException refused) {
            throw InvalidRequest.refused(
                    refused.shape().status(), refused.shape().code(), refused.getMessage());
        }
    }

    private static Map<String, Object> parameters(OutgoingMessage message) {
        Map<String, Object> parameters = new HashMap<>();
        put(parameters, Member.MESSAGE_BODY, message.body());
        put(parameters, Member.DELAY_SECONDS, message.delay() == null ? null : Long.valueOf(message.delay()));
        put(parameters, Member.MESSAGE_GROUP_ID, message.messageGroup());
        put(parameters, Member.MESSAGE_DEDUPLICATION_ID, message.deduplicationId());
        Map<String, Object> attributes = new HashMap<>();
        message.attributes()
                .forEach(attribute -> attributes.put(Objects.toString(attribute.name(), ""), value(attribute)));
        put(parameters, Member.MESSAGE_ATTRIBUTES, attributes);
        return parameters;
    }

    private static Map<String, Object> value(Attribute attribute) {
        String type = type(attribute.type());
        Map<String, Object> value = new HashMap<>();
        put(value, Member.DATA_TYPE, type);
        put(value, type.startsWith("Binary") ? Member.BINARY_VALUE : Member.STRING_VALUE, attribute.value());
        return value;
    }

    private static void put(Map<String, Object> members, Member member, @Nullable Object value) {
        if (value != null) {
            members.put(member.json(), value);
        }
    }

    /** Messages of other APIs have other types, or none. */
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
