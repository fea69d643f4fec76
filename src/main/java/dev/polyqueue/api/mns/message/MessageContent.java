package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * What messages for queues and for topics have in common, in the form in which the engine stores it (contract section
 * 3.1). The message group is stored among the system properties.
 */
public record MessageContent(byte[] body, Attributes attributes) {

    private static final String MESSAGE_GROUP_ID = "MessageGroupId";

    /** Converts the elements of a valid request. */
    public static MessageContent of(
            String body,
            @Nullable UserProperties userProperties,
            @Nullable SystemProperties systemProperties,
            @Nullable String messageGroupId) {
        Map<String, String> system = new HashMap<>();
        if (systemProperties != null) {
            systemProperties.systemPropertyValue().forEach(property -> system.put(property.name(), property.value()));
        }
        if (StringUtils.hasLength(messageGroupId)) {
            system.put(MESSAGE_GROUP_ID, messageGroupId);
        }
        List<Attribute> user = userProperties == null
                ? List.of()
                : userProperties.propertyValue().stream()
                        .map(property -> Attribute.text(property.name(), property.type(), property.value()))
                        .toList();
        return new MessageContent(body.getBytes(StandardCharsets.UTF_8), new Attributes(user, system));
    }

    /**
     * @param maxBytes the limit of the queue or topic
     * @throws MnsException if the message is larger
     */
    public MessageContent checkSize(int maxBytes) {
        if (size(body, attributes) > maxBytes) {
            throw MnsErrors.invalidArgument(
                    "The message must not be larger than " + maxBytes + " bytes, including its properties");
        }
        return this;
    }

    /** The bytes of the body and of the names and values of all properties. */
    static int size(byte[] body, Attributes attributes) {
        int size = body.length;
        for (Attribute attribute : attributes.user()) {
            size += attribute.name().length() + attribute.value().length;
        }
        for (Map.Entry<String, String> property : attributes.system().entrySet()) {
            size += property.getKey().length() + property.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        return size;
    }

    /** The message group among stored attributes; null if there is none. */
    public static @Nullable String messageGroupId(Attributes attributes) {
        return attributes.system().get(MESSAGE_GROUP_ID);
    }
}
