package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.QueueSettings;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message as a producer sends it.
 *
 * @param content at most 262144 bytes in UTF-8, including attributes
 */
public record PutMessagesDetailsEntry(
        @NotNull String content, @Valid @Nullable MessageMetadata metadata) {

    /**
     * Creates the message for the engine. The size is checked here and not by a constraint, because the limit depends
     * on the queue.
     *
     * @throws OciException if content and attributes are larger than the queue allows
     */
    public NewMessage toMessage(QueueSettings queue) {
        byte[] body = content.getBytes(StandardCharsets.UTF_8);
        Attributes attributes = metadata == null ? new Attributes(List.of(), Map.of()) : metadata.toAttributes();
        int size = body.length;
        for (Attribute attribute : attributes.user()) {
            size += attribute.name().getBytes(StandardCharsets.UTF_8).length + attribute.value().length;
        }
        if (size > queue.maximumMessageSize()) {
            throw OciErrors.outOfRange("the size of a message in bytes", 0, queue.maximumMessageSize(), size);
        }
        String channelId = metadata == null ? null : metadata.channelId();
        return NewMessage.inChannel(body, attributes, channelId == null ? null : Channel.named(channelId));
    }
}
