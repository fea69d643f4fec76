package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.NewMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A message as sent by a producer (contract section 3.2).
 *
 * @param hasMetadata whether the producer sent metadata, even if empty
 * @param properties the message's attributes
 */
record MessageContent(
        byte[] content, boolean hasMetadata, @Nullable Channel channel, List<Attribute> properties) {

    /** The metadata that consumers receive: channel and attributes. */
    record Metadata(@Nullable String channelId, @Nullable Map<String, String> customProperties) {}

    static final int MAX_CHANNEL_LENGTH = 64;
    private static final int COUNTER_BITS = 12;
    private static final int NODE_BITS = 10;
    private static final String NO_TYPE = "";

    /** Marks a message that was sent with empty metadata. */
    private static final Map<String, String> EMPTY_METADATA = Map.of("metadata", "");

    static MessageContent read(JsonFields entry) {
        byte[] content = entry.requiredText("content").getBytes(StandardCharsets.UTF_8);
        JsonFields metadata = entry.object("metadata");
        if (metadata == null) {
            return new MessageContent(content, false, null, List.of());
        }
        String channel = metadata.text("channelId", 1, MAX_CHANNEL_LENGTH);
        return new MessageContent(
                content, true, channel == null ? null : channel("channelId", channel), properties(metadata));
    }

    /** The channel with the given name; null if the name is null. */
    static @Nullable Channel channel(@Nullable String name) {
        return name == null ? null : channel("The name of a channel", name);
    }

    /**
     * @param what describes the name in the error
     * @throws OciException if the name cannot be stored
     */
    static Channel channel(String what, String name) {
        if (name.indexOf('\0') >= 0) {
            throw OciErrors.invalid(what + " must not contain the character U+0000");
        }
        return Channel.named(name);
    }

    private static List<Attribute> properties(JsonFields metadata) {
        JsonFields fields = metadata.object("customProperties");
        if (fields == null) {
            return List.of();
        }
        List<Attribute> properties = new ArrayList<>();
        for (String key : fields.names()) {
            JsonNode value = fields.find(key);
            if (key.isEmpty()) {
                throw OciErrors.invalid("The name of a custom property must not be empty");
            }
            if (value == null || !value.isString() && !value.isNumber()) {
                throw OciErrors.invalid("The custom property " + key + " must be a string or a number");
            }
            utf8("The name of a custom property", key);
            properties.add(new Attribute(
                    key,
                    NO_TYPE,
                    utf8("The custom property " + key, value.isString() ? value.stringValue() : value.toString()),
                    false));
        }
        return properties;
    }

    /**
     * Creates the message for the engine.
     *
     * @throws OciException if content and attributes are larger than {@code maxBytes}
     */
    NewMessage message(int maxBytes) {
        int size = content.length;
        for (Attribute property : properties) {
            size += property.name().getBytes(StandardCharsets.UTF_8).length + property.value().length;
        }
        JsonFields.checkRange("the size of a message in bytes", size, 0, maxBytes);
        boolean empty = hasMetadata && channel == null && properties.isEmpty();
        return NewMessage.inChannel(content, new Attributes(properties, empty ? EMPTY_METADATA : Map.of()), channel);
    }

    /** The metadata as the producer sent it; null if there was none. */
    static @Nullable Metadata metadata(Message message) {
        Channel channel = message.channel();
        List<Attribute> properties = message.attributes().user();
        if (channel == null
                && properties.isEmpty()
                && message.attributes().system().isEmpty()) {
            return null;
        }
        Map<String, String> texts = new LinkedHashMap<>();
        properties.forEach(property -> texts.put(property.name(), property.text()));
        return new Metadata(channel == null ? null : channel.name(), properties.isEmpty() ? null : texts);
    }

    /** @throws OciException if the text has unpaired surrogates, which UTF-8 cannot encode */
    private static byte[] utf8(String name, String text) {
        if (!JsonFields.isWellFormed(text)) {
            throw OciErrors.invalid(name + " is not valid Unicode");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The id of a message as clients see it: below 2^53, so that JavaScript can represent it (contract section 3.3).
     *
     * <p>Keeps the time and the counter of an engine id, and combines the counter with the node number in reverse bit
     * order. In a small cluster, ids therefore differ unless a node creates thousands in a millisecond. Duplicates are
     * harmless, because no request refers to a message by its id.
     */
    static long id(long id) {
        long counter = id & (1 << COUNTER_BITS) - 1;
        int node = (int) (id >>> COUNTER_BITS) & (1 << NODE_BITS) - 1;
        long time = id >>> COUNTER_BITS + NODE_BITS;
        return time << COUNTER_BITS | counter ^ Integer.reverse(node) >>> Integer.SIZE - COUNTER_BITS;
    }

    /** The engine ids that clients see as the given one: one for each node that may have created it. */
    static List<Long> idsOf(long id) {
        long time = id >>> COUNTER_BITS;
        return LongStream.range(0, 1 << NODE_BITS)
                .map(node -> time << COUNTER_BITS + NODE_BITS
                        | node << COUNTER_BITS
                        | (id ^ Integer.reverse((int) node) >>> Integer.SIZE - COUNTER_BITS) & (1 << COUNTER_BITS) - 1)
                .boxed()
                .toList();
    }
}
