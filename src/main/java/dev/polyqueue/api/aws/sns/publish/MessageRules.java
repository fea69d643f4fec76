package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.Digests;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Topic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules for a published message, in the order of contract section 4.1. */
final class MessageRules {

    private static final Pattern SUBJECT = Pattern.compile("\\P{Cc}{1,100}");
    private static final Pattern ID = Pattern.compile(Limits.ID);

    /**
     * The most attributes that can be stored with a message. Only a topic with a raised size limit has room for that
     * many.
     */
    private static final int MAX_ATTRIBUTES = Short.MAX_VALUE;

    private MessageRules() {}

    /** The size of the message and its attributes, in bytes. */
    static long size(MessageParameters sent) {
        return sent.message().getBytes(StandardCharsets.UTF_8).length + attributesSize(sent);
    }

    private static long attributesSize(MessageParameters sent) {
        return sent.messageAttributes().entrySet().stream()
                .mapToLong(attribute -> attribute.getValue().size(attribute.getKey()))
                .sum();
    }

    /** @throws AwsException if the message is not valid for the topic, which is null for a text message */
    static SnsMessage check(@Nullable Topic topic, MessageParameters sent, AwsCaller caller) {
        return check(topic, sent, caller.traceHeader(), caller.endpoint());
    }

    /** @param origin the server's URL, for the links in pushed messages */
    static SnsMessage check(
            @Nullable Topic topic, MessageParameters sent, @Nullable String traceHeader, String origin) {
        if (sent.message().isEmpty()) {
            throw SnsError.EMPTY_MESSAGE.exception();
        }
        checkFormat("Subject", sent.subject(), SUBJECT);
        byte[] body = sent.message().getBytes(StandardCharsets.UTF_8);
        if (body.length + attributesSize(sent)
                        > (topic == null
                                ? TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE
                                : topic.definition().maximumMessageSize())
                || sent.messageAttributes().size() > MAX_ATTRIBUTES) {
            throw SnsError.MESSAGE_TOO_LONG.exception();
        }
        List<Attribute> attributes = new ArrayList<>();
        sent.messageAttributes().forEach((name, value) -> attributes.add(value.check(name)));

        Map<String, String> system = new HashMap<>();
        putIfSet(system, SnsMessage.SUBJECT, sent.subject());
        putIfSet(system, SnsMessage.STRUCTURE, "json".equals(sent.messageStructure()) ? "json" : null);
        putIfSet(system, SnsMessage.MESSAGE_GROUP_ID, sent.messageGroupId());
        putIfSet(system, SnsMessage.DEDUPLICATION_ID, deduplicationId(topic, sent, body));
        putIfSet(system, SnsMessage.TRACE_HEADER, traceHeader);
        SnsMessage message =
                new SnsMessage(new Publication.Draft(body, new Attributes(attributes, system), null, origin));
        checkIds(topic != null && topic.isFifo(), sent.messageGroupId(), message.system(SnsMessage.DEDUPLICATION_ID));
        return message;
    }

    private static void putIfSet(Map<String, String> system, String name, @Nullable String value) {
        if (value != null) {
            system.put(name, value);
        }
    }

    private static @Nullable String deduplicationId(@Nullable Topic topic, MessageParameters sent, byte[] body) {
        return sent.messageDeduplicationId() == null
                        && topic != null
                        && topic.isFifo()
                        && TopicAttributes.of(topic).contentBasedDeduplication()
                ? Digests.sha256(body)
                : sent.messageDeduplicationId();
    }

    private static void checkIds(boolean fifo, @Nullable String group, @Nullable String deduplicationId) {
        if (fifo && group == null) {
            throw SnsError.MESSAGE_GROUP_NEEDED.exception();
        }
        if (fifo && deduplicationId == null) {
            throw SnsError.DEDUPLICATION_ID_NEEDED.exception();
        }
        if (!fifo && deduplicationId != null) {
            throw SnsError.DEDUPLICATION_ID_NOT_ALLOWED.exception();
        }
        checkFormat("MessageGroupId", group, ID);
        checkFormat("MessageDeduplicationId", deduplicationId, ID);
    }

    private static void checkFormat(String parameter, @Nullable String value, Pattern format) {
        if (value != null && !format.matcher(value).matches()) {
            throw SnsError.invalidParameter(parameter);
        }
    }
}
