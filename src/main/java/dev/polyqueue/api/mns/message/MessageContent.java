package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Digest;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Queue;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The content that queue messages and topic messages share, in the form that the engine stores (contract section 3.1).
 * The message group is stored among the system properties.
 */
public record MessageContent(byte[] body, Attributes attributes) {

    private static final String MESSAGE_GROUP_ID = "MessageGroupId";

    /** FIFO queues do not store priorities, so one that is not the default is kept among the system properties. */
    private static final String PRIORITY = "Priority";

    /**
     * The longest group name that is stored as it is. A longer one is replaced by its digest, because the engine puts
     * it into indexes and receipt handles.
     */
    private static final int MAX_GROUP_NAME = 128;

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

    /**
     * The message for a queue. FIFO queues do not deduplicate (management contract section 7).
     *
     * @throws MnsException if the queue is a FIFO queue and the message has no group
     */
    public NewMessage toMessage(Queue queue, long delayMillis, int priority) {
        String group = messageGroupId(attributes);
        if (queue.isFifo() && group == null) {
            throw MnsErrors.missingMessageGroup();
        }
        return toMessage(delayMillis, priority, queue.isFifo() ? group : null);
    }

    /**
     * The message for a queue that must not refuse it, such as a dead-letter queue. In a FIFO queue, a message without
     * a group gets one of its own, which clients do not see.
     *
     * @param id the message's previous ID, or its publication ID
     */
    public NewMessage toForwardedMessage(Queue queue, long delayMillis, int priority, long id) {
        String group = Objects.requireNonNullElseGet(messageGroupId(attributes), () -> Ids.ofMessage(id));
        return toMessage(delayMillis, priority, queue.isFifo() ? group : null);
    }

    /** @param group null unless the message is for a FIFO queue */
    private NewMessage toMessage(long delayMillis, int priority, @Nullable String group) {
        Map<String, String> system = new HashMap<>(attributes.system());
        system.remove(PRIORITY);
        if (group == null) {
            return new NewMessage(body, attributes.withSystem(system), delayMillis, priority, null, null, null);
        }
        if (priority != Limits.DEFAULT_PRIORITY) {
            system.put(PRIORITY, Integer.toString(priority));
        }
        String name = group.length() > MAX_GROUP_NAME ? Digest.of(group.getBytes(StandardCharsets.UTF_8)) : group;
        return new NewMessage(body, attributes.withSystem(system), delayMillis, 0, null, name, null);
    }

    /** The priority that a stored message was sent with. */
    static int priority(Message message) {
        if (message.messageGroup() == null) {
            return message.priority();
        }
        String priority = message.attributes().system().get(PRIORITY);
        return priority == null ? Limits.DEFAULT_PRIORITY : Integer.parseInt(priority);
    }

    /** The bytes of the body and of the names and values of all properties. */
    static int size(byte[] body, Attributes attributes) {
        int size = body.length;
        for (Attribute attribute : attributes.user()) {
            size += attribute.name().length() + attribute.value().length;
        }
        for (Map.Entry<String, String> property : attributes.system().entrySet()) {
            if (!property.getKey().equals(PRIORITY)) {
                size += property.getKey().length() + property.getValue().getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return size;
    }

    /** The message group among stored attributes; null if there is none. */
    public static @Nullable String messageGroupId(Attributes attributes) {
        return attributes.system().get(MESSAGE_GROUP_ID);
    }
}
