package dev.polyqueue.api.aws.sns.delivery;

import dev.polyqueue.api.aws.sqs.message.SqsServiceSender;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * A rendered message, shared by the subscribers with the same text and format. Only an envelope's unsubscribe link
 * differs between them.
 *
 * @param head the body, or an envelope up to the subscription ID in its {@code UnsubscribeURL}
 * @param tail the rest of an envelope; null if the head is the whole body
 * @param attributes the attributes of the message when it goes to a queue
 * @param whyInvalid the reason why every queue would refuse it, if any; computed at most once
 */
record Payload(byte[] head, byte @Nullable [] tail, List<Attribute> attributes, Supplier<Optional<String>> whyInvalid) {

    private static final int MAX_RAW_ATTRIBUTES = 10;

    /** A body that is delivered as it is. */
    static Payload raw(byte[] body, List<Attribute> attributes) {
        return new Payload(
                body,
                null,
                attributes,
                once(() -> attributes.size() > MAX_RAW_ATTRIBUTES
                        ? Optional.of("a raw message can have at most " + MAX_RAW_ATTRIBUTES
                                + " attributes, and this one has " + attributes.size())
                        : SqsServiceSender.whyInvalid(text(body), attributes)));
    }

    static Payload envelope(byte[] head, byte[] tail) {
        return new Payload(
                head, tail, List.of(), once(() -> SqsServiceSender.whyInvalid(text(head) + text(tail), List.of())));
    }

    /**
     * The body for one subscription: a new array for an envelope, else the shared one.
     *
     * @param linkEnd the subscription's part of the unsubscribe link
     */
    byte[] body(String linkEnd) {
        return tail == null ? head : bodyBetween("", linkEnd, "");
    }

    /** The envelope for one subscription with a text before and after it, copied only once. */
    byte[] bodyBetween(String before, String linkEnd, String after) {
        List<byte[]> parts = List.of(utf8(before), head, utf8(linkEnd), Objects.requireNonNull(tail), utf8(after));
        ByteBuffer body =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(body::put);
        return body.array();
    }

    /** The size in bytes, as a queue counts it. */
    long size(String linkEnd) {
        return head.length + (tail == null ? 0 : linkEnd.length() + tail.length) + SnsMessage.sizeOf(attributes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    private static Supplier<Optional<String>> once(Supplier<Optional<String>> check) {
        return SingletonSupplier.of(check)::obtain;
    }
}
