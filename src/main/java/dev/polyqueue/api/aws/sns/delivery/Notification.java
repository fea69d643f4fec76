package dev.polyqueue.api.aws.sns.delivery;

import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.Timestamps;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.signature.MessageSignature;
import dev.polyqueue.api.aws.sns.signature.MessageSigner;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a publication for its subscribers, once for each text and format (contract sections 5.1, 5.2). Thread-safe.
 */
final class Notification {

    static final String TYPE = "Notification";

    /** The offset of the sequence number in an envelope. Everything before it has a fixed length. */
    private static final int SEQUENCE_OFFSET = "{\"Type\":\"%s\",\"MessageId\":\"%s\",\"SequenceNumber\":\""
            .formatted(TYPE, MessageIds.messageId(0))
            .length();

    private static final int UNICODE_ESCAPE_BYTES = 6;

    private static final String EVENT_HEAD =
            "{\"Records\":[{\"EventSource\":\"aws:sns\",\"EventVersion\":\"1.0\",\"EventSubscriptionArn\":%s,\"Sns\":";
    private static final String EVENT_TAIL = "}]}";

    private enum Form {
        RAW,
        ENVELOPE,
        /** The member {@code Sns} of a function's event (section 5 of the contract of Lambda). */
        IN_EVENT
    }

    private record Format(String variant, Form form) {}

    private final Topic topic;
    private final Publication publication;
    private final SnsMessage message;
    private final String base;
    private final MessageSigner signer;
    private final long escapeBytes;
    private final Map<Format, Payload> payloads = new HashMap<>(2);

    /** @param base the base of the links in an envelope */
    Notification(Topic topic, Publication publication, String base, MessageSigner signer) {
        this.topic = topic;
        this.publication = publication;
        this.message = new SnsMessage(publication.draft());
        this.base = base;
        this.signer = signer;
        this.escapeBytes = escapeBytes(publication.draft().body())
                + attributes().stream()
                        .filter(attribute -> !attribute.binary())
                        .mapToLong(attribute -> escapeBytes(attribute.value()))
                        .sum();
    }

    private static long escapeBytes(byte[] text) {
        long bytes = 0;
        for (byte each : text) {
            if (each >= 0 && each < ' ' && "\b\t\n\f\r".indexOf(each) < 0) {
                bytes += UNICODE_ESCAPE_BYTES;
            }
        }
        return bytes;
    }

    /** The bytes that six-character escapes of control characters take in an envelope. Known without rendering it. */
    long escapeBytes() {
        return escapeBytes;
    }

    /** The payload for a protocol and format, rendered on first use. Rendering a standard topic's envelope signs it. */
    Payload payload(SubscriptionProtocol protocol, boolean raw) {
        return payload(protocol, raw ? Form.RAW : Form.ENVELOPE);
    }

    /** The event that invokes a subscribed function, in UTF-8. Signs it as {@link #payload} does. */
    byte[] event(Subscription subscription, String linkEnd) {
        String arn = SubscriptionArn.of(topic.key(), subscription.name()).toString();
        return payload(SubscriptionProtocol.LAMBDA, Form.IN_EVENT)
                .bodyBetween(EVENT_HEAD.formatted(Json.write(arn)), linkEnd, EVENT_TAIL);
    }

    private synchronized Payload payload(SubscriptionProtocol protocol, Form form) {
        return payloads.computeIfAbsent(
                new Format(message.variant(protocol), form),
                _ -> form == Form.RAW
                        ? Payload.raw(message.bytes(protocol), attributes())
                        : envelope(message.text(protocol), form == Form.IN_EVENT));
    }

    /**
     * Puts the sequence number into an envelope of a FIFO topic, which has no signature.
     *
     * <p>The envelope is rendered on the request's thread, but the number must be assigned in the transaction, so that
     * numbers follow commit order.
     */
    static void writeSequence(byte[] envelope, long sequence) {
        byte[] digits = MessageIds.sequenceNumber(sequence).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, envelope, SEQUENCE_OFFSET, digits.length);
    }

    private Payload envelope(String text, boolean inEvent) {
        String topicArn = TopicArn.of(topic.key()).toString();
        Map<String, @Nullable String> members = new LinkedHashMap<>();
        members.put("Type", TYPE);
        members.put("MessageId", MessageIds.messageId(publication.id()));
        if (topic.isFifo()) {
            members.put("SequenceNumber", MessageIds.sequenceNumber(0));
        }
        members.put("TopicArn", topicArn);
        String subject = message.system(SnsMessage.SUBJECT);
        if (subject != null || inEvent) {
            members.put("Subject", subject);
        }
        members.put("Message", text);
        members.put("Timestamp", Timestamps.format(publication.publishedAt()));
        if (!topic.isFifo()) {
            MessageSignature signature =
                    signer.sign(members, TopicAttributes.of(topic).signatureVersion(), base);
            members.put("SignatureVersion", signature.version());
            members.put("Signature", signature.value());
            members.put(inEvent ? "SigningCertUrl" : "SigningCertURL", signature.certificateUrl());
        }
        members.put(
                inEvent ? "UnsubscribeUrl" : "UnsubscribeURL",
                base + "/?Action=Unsubscribe&SubscriptionArn=" + topicArn + ":");
        byte[] json = JsonMapper.shared().writeValueAsBytes(members);
        byte[] head = Arrays.copyOf(json, json.length - "\"}".length());
        String tail = attributes().isEmpty() && !inEvent
                ? "\"}"
                : "\",\"MessageAttributes\":" + attributesInJson(inEvent) + "}";
        return Payload.envelope(head, tail.getBytes(StandardCharsets.UTF_8));
    }

    private String attributesInJson(boolean inEvent) {
        ObjectNode json = JsonMapper.shared().createObjectNode();
        attributes()
                .forEach(each -> json.putObject(each.name())
                        .put("Type", inEvent ? typeInEvent(each.type()) : each.type())
                        .put("Value", each.textOrBase64()));
        return json.toString();
    }

    private static String typeInEvent(String type) {
        return type.startsWith("Number") || type.equals("String.Array") ? "String" : type;
    }

    private List<Attribute> attributes() {
        return publication.draft().attributes().user();
    }
}
