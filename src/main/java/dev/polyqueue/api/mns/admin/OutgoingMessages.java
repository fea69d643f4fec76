package dev.polyqueue.api.mns.admin;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.XmlElement;
import dev.polyqueue.api.mns.xml.XmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts messages from the console and the test tools to SendMessage and PublishMessage bodies. */
public final class OutgoingMessages {

    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private OutgoingMessages() {}

    /** @throws MnsException if the message has characters that XML does not allow, or an unreadable attribute */
    static XmlElement document(OutgoingMessage message) {
        List<XmlElement> children = new ArrayList<>();
        add(children, "MessageBody", message.body());
        add(children, "DelaySeconds", message.delay());
        add(children, "Priority", message.priority());
        add(children, "MessageGroupId", message.messageGroup());
        children.add(new XmlElement(
                "UserProperties",
                "",
                message.attributes().stream()
                        .map(each -> element("PropertyValue", each))
                        .toList()));
        children.add(new XmlElement(
                "SystemProperties",
                "",
                OutgoingMessage.MNS_TRACE.stream()
                        .map(name -> new Attribute(name, null, message.systemAttribute(name)))
                        .filter(each -> each.value() != null)
                        .map(each -> element("SystemPropertyValue", each))
                        .toList()));
        return new XmlElement("Message", "", children);
    }

    /** @throws MnsException if the message has characters that XML does not allow, or an unreadable attribute */
    public static XmlElement document(TopicMessage message) {
        List<XmlElement> children = new ArrayList<>(document(message.content()).children());
        add(children, "MessageTag", message.tag());
        return new XmlElement("Message", "", children);
    }

    private static XmlElement element(String name, Attribute attribute) {
        String type = type(attribute.type());
        String value = Objects.toString(attribute.value(), "");
        checkValue(attribute.name(), type, value);
        List<XmlElement> children = new ArrayList<>();
        add(children, "Name", attribute.name());
        add(children, "Type", type);
        add(children, "Value", value);
        return new XmlElement(name, "", children);
    }

    /** MNS leaves this check to its SDKs, which then cannot read any batch that has such a value. */
    private static void checkValue(@Nullable String name, String type, String value) {
        if (type.equals("NUMBER") && !NUMBER.matcher(value).matches()) {
            throw MnsErrors.invalidArgument("The attribute " + name + " must be a number, such as 1.5");
        }
        if (type.equals("BINARY") && !Attribute.isBase64(value)) {
            throw MnsErrors.invalidArgument("The attribute " + name + " must be in Base64, with its padding");
        }
    }

    private static void add(List<XmlElement> children, String name, @Nullable Object value) {
        if (value != null) {
            String text = value.toString();
            if (!XmlWriter.isLegal(text)) {
                throw new MnsException(ErrorCode.MALFORMED_XML, name + " has characters that XML does not allow");
            }
            children.add(XmlElement.of(name, text));
        }
    }

    /**
     * Maps the attribute types of other APIs to those of MNS, dropping an SQS label such as the one in
     * {@code Number.int}. The default is STRING.
     */
    private static String type(@Nullable String type) {
        if (type == null || type.isEmpty()) {
            return "STRING";
        }
        return type.matches("(String|Number|Binary)(\\..*)?")
                ? type.substring(0, "String".length()).toUpperCase(Locale.ROOT)
                : type;
    }
}
