package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.OutgoingMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads messages that do not come from clients of this API as if they were an entry of a PutMessages. */
final class OutgoingMessages {

    private OutgoingMessages() {}

    /** @throws InvalidRequest with the error that a client would get */
    static NewMessage check(QueueSettings settings, OutgoingMessage message) {
        try {
            return MessageContent.read(JsonFields.of(entry(message))).message(settings.maximumMessageSize());
        } catch (OciException refused) {
            throw InvalidRequest.refused(refused.status(), refused.code(), String.valueOf(refused.getMessage()));
        }
    }

    /** Leaves nulls in, because they count as absent. */
    private static Map<String, @Nullable Object> entry(OutgoingMessage message) {
        Map<String, @Nullable Object> entry = new HashMap<>();
        entry.put("content", message.body());
        if (message.channel() != null || !message.attributes().isEmpty()) {
            Map<String, String> properties = new LinkedHashMap<>();
            message.attributes()
                    .forEach(property -> properties.put(
                            Objects.toString(property.name(), ""), Objects.toString(property.value(), "")));
            Map<String, @Nullable Object> metadata = new HashMap<>();
            metadata.put("channelId", message.channel());
            metadata.put("customProperties", properties);
            entry.put("metadata", metadata);
        }
        return entry;
    }
}
