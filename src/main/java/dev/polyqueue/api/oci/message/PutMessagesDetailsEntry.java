package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * A message as a producer sends it.
 *
 * @param content at most 262144 bytes in UTF-8, including attributes
 * @param messageDeduplicationId a FIFO queue needs it, unless it deduplicates by content. A standard queue ignores it
 */
public record PutMessagesDetailsEntry(
        @NotNull String content,
        @Schema(types = "string") @Nullable Object messageDeduplicationId,
        @Valid @Nullable MessageMetadata metadata) {

    /**
     * Creates the message for the engine. The size is checked here and not by a constraint, because the limit depends
     * on the queue.
     *
     * @throws OciException if content and attributes are larger than the queue allows, or if a message for a FIFO
     *     queue lacks a channel or a deduplication ID
     */
    public NewMessage toMessage(OciQueue queue) {
        byte[] body = content.getBytes(StandardCharsets.UTF_8);
        Attributes attributes = metadata == null ? new Attributes(List.of(), Map.of()) : metadata.toAttributes();
        int size = body.length;
        for (Attribute attribute : attributes.user()) {
            size += attribute.name().getBytes(StandardCharsets.UTF_8).length + attribute.value().length;
        }
        int maxSize = queue.settings().maximumMessageSize();
        if (size > maxSize) {
            throw OciErrors.outOfRange("the size of a message in bytes", 0, maxSize, size);
        }
        String channelId = metadata == null ? null : metadata.channelId();
        if (!queue.isFifo()) {
            return NewMessage.inChannel(body, attributes, channelId == null ? null : Channel.named(channelId));
        }
        if (channelId == null) {
            throw OciErrors.invalid("Every message for a FIFO queue needs a channel; set metadata.channelId");
        }
        return NewMessage.inFifoChannel(body, attributes, Channel.named(channelId), deduplicationKey(queue, body));
    }

    /** A digest, because no limit on the ID's length or characters is known. An ID never matches a content. */
    private String deduplicationKey(OciQueue queue, byte[] body) {
        if (messageDeduplicationId != null && !(messageDeduplicationId instanceof String)) {
            throw OciErrors.invalid("messageDeduplicationId must be a string");
        }
        if (messageDeduplicationId instanceof String id && !id.isEmpty()) {
            return "id:" + DigestUtils.sha256Hex(id);
        }
        if (!queue.deduplicatesByContent()) {
            throw OciErrors.invalid("Every message for this FIFO queue needs a messageDeduplicationId; set one, or"
                    + " create the queue with isContentBasedDedupEnabled set to TRUE");
        }
        return DigestUtils.sha256Hex(body);
    }
}
