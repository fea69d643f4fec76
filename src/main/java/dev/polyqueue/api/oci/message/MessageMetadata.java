package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.validation.ChannelId;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import jakarta.validation.constraints.NotEmpty;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * A message's channel and attributes. Consumers receive them exactly as the producer sent them.
 *
 * @param customProperties message attributes, which filters can use. Numbers are accepted and become strings
 */
public record MessageMetadata(
        @ChannelId @Nullable String channelId,

        @JsonDeserialize(contentUsing = CustomPropertyDeserializer.class) @Nullable
        Map<@NotEmpty(message = "must not be empty") String, String> customProperties) {

    private static final String NO_TYPE = "";

    /** Marks a message that was sent with empty metadata. */
    private static final Map<String, String> EMPTY = Map.of("metadata", "");

    /** Returns null if the message was sent without metadata. */
    static @Nullable MessageMetadata of(Message message) {
        String channel = message.channel() == null
                ? message.messageGroup()
                : message.channel().name();
        List<Attribute> attributes = message.attributes().user();
        if (channel == null
                && attributes.isEmpty()
                && message.attributes().system().isEmpty()) {
            return null;
        }
        Map<String, String> properties = new LinkedHashMap<>();
        attributes.forEach(attribute -> properties.put(attribute.name(), attribute.text()));
        return new MessageMetadata(channel, properties.isEmpty() ? null : properties);
    }

    Attributes toAttributes() {
        List<Attribute> attributes = new ArrayList<>();
        if (customProperties != null) {
            customProperties.forEach((name, value) ->
                    attributes.add(new Attribute(name, NO_TYPE, value.getBytes(StandardCharsets.UTF_8), false)));
        }
        return new Attributes(attributes, channelId == null && attributes.isEmpty() ? EMPTY : Map.of());
    }
}
