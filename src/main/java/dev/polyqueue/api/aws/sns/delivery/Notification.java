package dev.polyqueue.api.aws.sns.delivery;

import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.sns.Timestamps;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.signature.MessageSignature;
import dev.polyqueue.api.aws.sns.signature.MessageSigner;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private record Format(String variant, boolean raw) {}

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
    synchronized Payload payload(SubscriptionProtocol protocol, boolean raw) {
        return payloads.computeIfAbsent(
                new Format(message.variant(protocol), raw),
                format -> raw ? Payload.raw(message.bytes(protocol), attributes()) : envelope(message.text(protocol)));
    }

    /** Puts the sequence number into an envelope of a FIFO topic, which has no signature. */
    static void writeSequence(byte[] envelope, long sequence) {
        byte[] digits = MessageIds.sequenceNumber(sequence).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, envelope, SEQUENCE_OFFSET, digits.length);
    }

    private Payload envelope(String text) {
        String topicArn = TopicArn.of(topic.key()).toString();
        Map<String, String> members = new LinkedHashMap<>();
        members.put("Type", TYPE);
        members.put("MessageId", MessageIds.messageId(publication.id()));
        if (topic.isFifo()) {
            members.put("SequenceNumber", MessageIds.sequenceNumber(0));
        }
        members.put("TopicArn", topicArn);
        Optional.ofNullable(message.system(SnsMessage.SUBJECT)).ifPresent(subject -> members.put("Subject", subject));
        members.put("Message", text);
        members.put("Timestamp", Timestamps.format(publication.publishedAt()));
        if (!topic.isFifo()) {
            MessageSignature signature =
                    signer.sign(members, TopicAttributes.of(topic).signatureVersion(), base);
            members.put("SignatureVersion", signature.version());
            members.put("Signature", signature.value());
            members.put("SigningCertURL", signature.certificateUrl());
        }
        members.put("UnsubscribeURL", base + "/?Action=Unsubscribe&SubscriptionArn=" + topicArn + ":");
        byte[] json = JsonMapper.shared().writeValueAsBytes(members);
        byte[] head = Arrays.copyOf(json, json.length - "\"}".length());
        String tail = attributes().isEmpty() ? "\"}" : "\",\"MessageAttributes\":" + attributesInJson() + "}";
        return Payload.envelope(head, tail.getBytes(StandardCharsets.UTF_8));
    }

    private String attributesInJson() {
        ObjectNode json = JsonMapper.shared().createObjectNode();
        attributes()
                .forEach(each ->
                        json.putObject(each.name()).put("Type", each.type()).put("Value", each.textOrBase64()));
        return json.toString();
    }

    private List<Attribute> attributes() {
        return publication.draft().attributes().user();
    }
}
