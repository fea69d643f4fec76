package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Peeked;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Topic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages from requests and writes them into answers, with the elements in the order of the real service
 * (contract sections 3.1, 3.3 to 3.7 and 4.3).
 */
public final class MessageContent {

    /** The priority of messages that do not specify one. */
    public static final int DEFAULT_PRIORITY = 8;

    /** 1 is the highest. */
    private static final int LOWEST_PRIORITY = 16;

    private static final String GROUP = "MessageGroupId";
    private static final String STRING = "STRING";
    private static final String BOOLEAN = "BOOLEAN";
    static final List<String> PROPERTY_TYPES = List.of(STRING, "NUMBER", BOOLEAN, "BINARY");

    /** In the order in which answers list them. */
    private static final List<String> SYSTEM_NAMES =
            List.of("traceparent", "tracestate", "baggage", "DLQMessageType", "DLQSourceArn", "DLQOriginMessageId");

    private static final int MAX_PROPERTIES = 50;
    private static final int MAX_NAME_LENGTH = 256;
    private static final int MAX_VALUE_LENGTH = 4_096;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*");

    private MessageContent() {}

    /**
     * Reads a message that is sent to a queue.
     *
     * @throws MnsException if the message is invalid or too large for the queue
     */
    static NewMessage read(XmlElement message, QueueSettings settings) {
        byte[] body = body(message);
        Integer delay = message.integer("DelaySeconds", 0, QueueAttributes.MAX_DELAY);
        int priority = priority(message);
        Attributes attributes = attributes(message);
        checkSize(body, attributes, settings.maximumMessageSize());
        return new NewMessage(
                body,
                attributes,
                delay == null ? settings.delay().toMillis() : TimeUnit.SECONDS.toMillis(delay),
                priority,
                null,
                null,
                null);
    }

    /**
     * Reads a message that is published to a topic. Ignores attributes for mail and SMS.
     *
     * @param origin the address of the service as the publisher wrote it
     * @throws MnsException if the message is invalid or too large for the topic
     */
    static Publication.Draft read(XmlElement message, Topic topic, String origin) {
        byte[] body = body(message);
        Attributes attributes = attributes(message);
        checkSize(body, attributes, topic.definition().maximumMessageSize());
        String tag = SubscriptionAttributes.tag(message, "MessageTag");
        return new Publication.Draft(body, attributes, tag == null || tag.isEmpty() ? null : tag, origin);
    }

    private static byte[] body(XmlElement message) {
        String body = message.text("MessageBody");
        if (body == null) {
            throw MnsErrors.malformedXml("The message has no MessageBody");
        }
        if (body.isEmpty()) {
            throw MnsErrors.invalidArgument("MessageBody must not be empty");
        }
        return body.getBytes(StandardCharsets.UTF_8);
    }

    /** Treats 0 as absent, because some clients send it for an unset priority. */
    private static int priority(XmlElement message) {
        String text = message.text("Priority");
        Integer priority =
                text == null || text.strip().equals("0") ? null : message.integer("Priority", 1, LOWEST_PRIORITY);
        return priority == null ? DEFAULT_PRIORITY : priority;
    }

    /** @throws MnsException if a property is invalid, because consumers could not read it */
    private static Attributes attributes(XmlElement message) {
        Map<String, String> system = new HashMap<>();
        for (XmlElement property : properties(message, "SystemProperties", "SystemPropertyValue")) {
            String name = required(property, "Name");
            if (!SYSTEM_NAMES.contains(name) || !required(property, "Type").equals(STRING)) {
                throw MnsErrors.invalidArgument("Unknown system property, or one whose type is not STRING: " + name);
            }
            system.put(name, required(property, "Value"));
        }
        String group = message.text(GROUP);
        if (group != null && !group.isEmpty()) {
            system.put(GROUP, group);
        }
        return new Attributes(user(message), system);
    }

    private static List<Attribute> user(XmlElement message) {
        List<XmlElement> properties = properties(message, "UserProperties", "PropertyValue");
        if (properties.size() > MAX_PROPERTIES) {
            throw MnsErrors.invalidArgument("A message must not have more than " + MAX_PROPERTIES + " user properties");
        }
        List<Attribute> user = new ArrayList<>(properties.size());
        for (XmlElement property : properties) {
            String name = required(property, "Name");
            String type = required(property, "Type");
            String value = required(property, "Value");
            if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
                throw MnsErrors.invalidArgument("Invalid name of a user property: " + name);
            }
            if (!PROPERTY_TYPES.contains(type)) {
                throw MnsErrors.invalidArgument(
                        "The type of the user property " + name + " must be one of " + PROPERTY_TYPES);
            }
            if (value.length() > MAX_VALUE_LENGTH) {
                throw MnsErrors.invalidArgument("The value of the user property " + name + " is longer than "
                        + MAX_VALUE_LENGTH + " characters");
            }
            if (type.equals(BOOLEAN) && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
                throw MnsErrors.invalidArgument("The user property " + name + " must be true or false");
            }
            user.add(Attribute.text(name, type, value));
        }
        return user;
    }

    private static List<XmlElement> properties(XmlElement message, String list, String entry) {
        return message.child(list).map(properties -> properties.children(entry)).orElse(List.of());
    }

    private static String required(XmlElement property, String name) {
        String value = property.text(name);
        if (value == null) {
            throw MnsErrors.malformedXml("A property has no " + name);
        }
        return value;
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

    private static void checkSize(byte[] body, Attributes attributes, int maxBytes) {
        if (size(body, attributes) > maxBytes) {
            throw MnsErrors.invalidArgument(
                    "The message must not be larger than " + maxBytes + " bytes, including its properties");
        }
    }

    /**
     * Writes an accepted message.
     *
     * @param attributes the message group among them is written
     * @param handle receipt handle of a delayed message, or null to omit it
     */
    static XmlWriter sent(XmlWriter out, long id, byte[] body, Attributes attributes, @Nullable String handle) {
        return out.text("MessageId", Ids.ofMessage(id))
                .text("MessageBodyMD5", Digest.of(body))
                .text("ReceiptHandle", handle)
                .text(GROUP, attributes.system().get(GROUP));
    }

    /** Writes the error of a refused batch entry. */
    static void refused(XmlWriter out, MnsException error) {
        out.text("ErrorCode", error.code()).text("ErrorMessage", error.text());
    }

    static void received(XmlWriter out, Delivery delivery, String handle) {
        Message message = delivery.message();
        content(out, message);
        out.text("ReceiptHandle", handle)
                .number("EnqueueTime", message.sentAt())
                .number("FirstDequeueTime", delivery.firstReceivedAt())
                .number("NextVisibleTime", delivery.receipt().visibleAt());
        rest(out, message, delivery.receiveCount());
    }

    static void peeked(XmlWriter out, Peeked peeked) {
        Message message = peeked.message();
        content(out, message);
        out.number("EnqueueTime", message.sentAt())
                .number("FirstDequeueTime", peeked.receiveCount() == 0 ? message.sentAt() : peeked.firstReceivedAt());
        rest(out, message, peeked.receiveCount());
    }

    private static void content(XmlWriter out, Message message) {
        out.text("MessageId", Ids.ofMessage(message.id()))
                .text("MessageBodyMD5", Digest.of(message.body()))
                .text("MessageBody", new String(message.body(), StandardCharsets.UTF_8));
    }

    /** Writes user properties last, because Alibaba's client for PHP skips what follows them. */
    private static void rest(XmlWriter out, Message message, int dequeueCount) {
        Map<String, String> system = message.attributes().system();
        out.number("DequeueCount", dequeueCount)
                .number("Priority", message.priority())
                .text(GROUP, system.get(GROUP));
        List<Attribute> properties = SYSTEM_NAMES.stream()
                .filter(system::containsKey)
                .map(name -> Attribute.text(name, STRING, system.getOrDefault(name, "")))
                .toList();
        properties(out, "SystemProperties", "SystemPropertyValue", properties);
        properties(out, "UserProperties", "PropertyValue", message.attributes().user());
    }

    private static void properties(XmlWriter out, String list, String entry, List<Attribute> properties) {
        if (!properties.isEmpty()) {
            out.open(list);
            for (Attribute property : properties) {
                out.open(entry)
                        .text("Name", property.name())
                        .text("Value", property.text())
                        .text("Type", property.type())
                        .close();
            }
            out.close();
        }
    }
}
