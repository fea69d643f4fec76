package dev.polyqueue.admin;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Extracts an application's payload from the wrappers that SDKs, frameworks and topics put around it: Base64, JSON in a
 * string, notifications of SNS and MNS, CloudEvents, and Celery's envelope. No method fails on any body. The console
 * searches only bodies that {@code MessageSearchRepository} recognizes as encoded, so add new envelopes there too.
 */
public final class MessageBodies {

    private static final int MAX_LAYERS = 8;

    /** Keeps the digits of numbers, so that {@code 10.50} is found as it was written. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private MessageBodies() {}

    /** The body as UTF-8 text, followed by each decoded layer, outermost first. Has 1 to 8 elements. */
    public static List<String> layers(byte[] body) {
        List<String> layers = new ArrayList<>();
        String layer = new String(body, StandardCharsets.UTF_8);
        while (layer != null && layers.size() < MAX_LAYERS) {
            layers.add(layer);
            layer = unwrap(layer.strip());
        }
        return layers;
    }

    /** The innermost of the {@link #layers}, for display; null if that is the body itself. */
    public static @Nullable String decoded(byte[] body) {
        List<String> layers = layers(body);
        boolean mayBeAWord = body.length == 4 && body[3] != '='; // many are valid Base64 by chance
        return layers.size() == 1 || mayBeAWord ? null : layers.get(layers.size() - 1);
    }

    /**
     * The distinct values at a path such as {@code customer.emails.0} in all {@link #layers} that have it, the
     * innermost first. Strings are without quotes, everything else is JSON. A path continues into JSON in a string, and
     * finds the keyword arguments of a Celery task by their names.
     */
    public static List<String> fields(byte[] body, String path) {
        return valuesAt(body, path).stream().map(MessageBodies::text).distinct().toList();
    }

    /**
     * Whether one of the {@link #fields} has a value. Strings are compared as text and everything else as JSON, so that
     * {@code 10} is {@code 10.0}, and neither spaces nor the order of keys matter.
     */
    public static boolean hasField(byte[] body, String path, String value) {
        return valuesAt(body, path).stream()
                .anyMatch(node -> node.isString()
                        ? node.stringValue().equals(value)
                        : node.equals(MessageBodies::compareScalars, parseAny(value)));
    }

    private static int compareScalars(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }

    /** The innermost first. */
    private static List<JsonNode> valuesAt(byte[] body, String path) {
        List<JsonNode> values = new ArrayList<>();
        for (String layer : layers(body)) {
            JsonNode root = parse(layer.strip());
            JsonNode value = at(root, path);
            if (value.isMissingNode() && isCeleryCall(root)) {
                value = at(root.path(1), path);
            }
            if (!value.isMissingNode()) {
                values.add(0, value);
            }
        }
        return values;
    }

    private static JsonNode at(JsonNode root, String path) {
        JsonNode node = root;
        for (String part : path.split("\\.", -1)) {
            node = node.isString() ? parse(node.stringValue().strip()) : node;
            node = node.isArray() && part.matches("[0-9]{1,9}") ? node.path(Integer.parseInt(part)) : node.path(part);
        }
        return node;
    }

    /** Celery's body is an array of positional arguments, keyword arguments and callbacks. */
    private static boolean isCeleryCall(JsonNode node) {
        return node.size() == 3 && node.path(0).isArray() && node.path(2).has("callbacks");
    }

    private static @Nullable String unwrap(String text) {
        if (text.startsWith("<")) {
            // The parser of the JDK prints to standard error and throws unchecked exceptions for some document types.
            return text.contains("<Notification") && !text.contains("<!DOCTYPE")
                    ? messageOfXmlNotification(text)
                    : null;
        }
        JsonNode json = parse(text);
        if (json.isMissingNode()) {
            return fromBase64(text);
        }
        JsonNode content = json.isString() ? json : contentOfEnvelope(json);
        return content.isMissingNode() || content.isNull() ? null : text(content);
    }

    private static JsonNode contentOfEnvelope(JsonNode json) {
        if (json.has("TopicArn") || json.has("TopicOwner")) { // SNS, MNS
            return json.path("Message");
        }
        if (json.has("specversion")) { // CloudEvents
            return json.path(json.has("data_base64") ? "data_base64" : "data");
        }
        if (json.has("content-type") && json.has("properties")) { // Celery
            return json.path("body");
        }
        return MissingNode.getInstance();
    }

    private static @Nullable String messageOfXmlNotification(String xml) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(xml));
            reader.nextTag();
            boolean isNotification = reader.getLocalName().equals("Notification");
            while (isNotification && reader.hasNext()) {
                if (reader.next() == XMLStreamReader.START_ELEMENT
                        && reader.getLocalName().equals("Message")) {
                    return reader.getElementText();
                }
            }
            return null;
        } catch (XMLStreamException notXml) {
            return null;
        }
    }

    /** Null unless it is Base64 of printable text. */
    private static @Nullable String fromBase64(String text) {
        if (text.isEmpty() || text.length() % 4 != 0) {
            return null;
        }
        try {
            String decoded = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getDecoder().decode(text)))
                    .toString();
            return decoded.chars().anyMatch(c -> Character.isISOControl(c) && c != '\t' && c != '\n' && c != '\r')
                    ? null
                    : decoded;
        } catch (IllegalArgumentException | CharacterCodingException notEncodedText) {
            return null;
        }
    }

    /** A missing node unless it is an object, an array or a string. */
    private static JsonNode parse(String text) {
        return !text.isEmpty() && "{[\"".indexOf(text.charAt(0)) >= 0 ? parseAny(text) : MissingNode.getInstance();
    }

    /** A missing node unless it is JSON. */
    private static JsonNode parseAny(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException | NumberFormatException notJson) {
            return MissingNode.getInstance();
        }
    }

    private static String text(JsonNode node) {
        return node.isString() ? node.stringValue() : node.toString();
    }
}
