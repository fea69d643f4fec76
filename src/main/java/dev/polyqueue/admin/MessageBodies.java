package dev.polyqueue.admin;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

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

    /** An encoding or envelope around a payload. */
    public enum Wrapper {
        BASE64("Base64"),
        /** The result of serializing a text, which is often JSON already. */
        JSON_STRING("a JSON string"),
        SNS("an SNS envelope"),
        MNS("an MNS envelope"),
        CLOUD_EVENT("a CloudEvent"),
        CELERY("a Celery envelope");

        private final String label;

        Wrapper(String label) {
            this.label = label;
        }

        /** The name in a sentence, such as "an SNS envelope". */
        public String label() {
            return label;
        }
    }

    /**
     * A text or a JSON value that was found in a body.
     *
     * @param wrappers the wrappers around it, outermost first; empty if it is in the body as it was sent
     */
    public record Content<T>(T value, List<Wrapper> wrappers) {

        private <U> Content<U> with(U part) {
            return new Content<>(part, wrappers);
        }

        private <U> Content<U> inside(Wrapper wrapper, U inner) {
            return new Content<>(
                    inner, Stream.concat(wrappers.stream(), Stream.of(wrapper)).toList());
        }
    }

    /** The body as UTF-8 text, followed by each decoded layer, outermost first. Has 1 to 8 elements. */
    public static List<Content<String>> contents(byte[] body) {
        List<Content<String>> layers = new ArrayList<>();
        Content<String> layer = new Content<>(new String(body, StandardCharsets.UTF_8), List.of());
        while (layer != null && layers.size() < MAX_LAYERS) {
            layers.add(layer);
            layer = unwrap(layer);
        }
        return layers;
    }

    /** The texts of the {@link #contents}. */
    public static List<String> layers(byte[] body) {
        return contents(body).stream().map(Content::value).toList();
    }

    /** The innermost of the {@link #contents}, for display. */
    public static Content<String> payload(byte[] body) {
        List<Content<String>> layers = contents(body);
        boolean mayBeAWord = body.length == 4 && body[3] != '='; // many are valid Base64 by chance
        return layers.get(mayBeAWord ? 0 : layers.size() - 1);
    }

    /** The text of the {@link #payload}; null if that is the body itself. */
    public static @Nullable String decoded(byte[] body) {
        Content<String> payload = payload(body);
        return payload.wrappers.isEmpty() ? null : payload.value;
    }

    /**
     * The distinct values at a path such as {@code customer.emails.0} in all {@link #layers} that have it, the
     * innermost first. Strings are without quotes, everything else is JSON. A path continues into JSON in a string, and
     * finds the keyword arguments of a Celery task by their names.
     */
    public static List<String> fields(byte[] body, String path) {
        return valuesAt(body, List.of(path.split("\\.", -1))).stream()
                .map(found -> text(found.value))
                .distinct()
                .toList();
    }

    /**
     * Like {@link #fields}, but returns JSON values with their wrappers.
     *
     * @param path the names and array indexes; empty for each layer that is JSON
     */
    public static List<Content<JsonNode>> valuesAt(byte[] body, List<String> path) {
        List<Content<JsonNode>> values = new ArrayList<>();
        for (Content<String> layer : contents(body)) {
            JsonNode root = parse(layer.value.strip());
            Content<JsonNode> found = at(layer.with(root), path);
            if (found.value.isMissingNode() && isCeleryCall(root)) {
                found = at(layer.with(root.path(1)), path);
            }
            if (!found.value.isMissingNode()) {
                values.add(0, found);
            }
        }
        return values;
    }

    /** Reads a text as a JSON literal, or else as a string. */
    public static JsonNode literal(String text) {
        JsonNode json = parseAny(text);
        return json.isMissingNode() ? StringNode.valueOf(text) : json;
    }

    private static Content<JsonNode> at(Content<JsonNode> root, List<String> path) {
        Content<JsonNode> found = root;
        for (String step : path) {
            if (found.value.isString()) {
                found = found.inside(
                        Wrapper.JSON_STRING, parse(found.value.stringValue().strip()));
            }
            JsonNode node = found.value;
            found = found.with(
                    node.isArray() && step.matches("[0-9]{1,9}") ? node.path(Integer.parseInt(step)) : node.path(step));
        }
        return found;
    }

    /** Celery's body is an array of positional arguments, keyword arguments and callbacks. */
    private static boolean isCeleryCall(JsonNode node) {
        return node.size() == 3 && node.path(0).isArray() && node.path(2).has("callbacks");
    }

    private static @Nullable Content<String> unwrap(Content<String> layer) {
        String text = layer.value.strip();
        if (text.startsWith("<")) {
            // The parser of the JDK prints to standard error and throws unchecked exceptions for some document types.
            return text.contains("<Notification") && !text.contains("<!DOCTYPE")
                    ? inner(layer, Wrapper.MNS, messageOfXmlNotification(text))
                    : null;
        }
        JsonNode json = parse(text);
        if (json.isMissingNode()) {
            return inner(layer, Wrapper.BASE64, fromBase64(text));
        }
        if (json.isString()) {
            return inner(layer, Wrapper.JSON_STRING, json.stringValue());
        }
        if (json.has("TopicArn") || json.has("TopicOwner")) {
            return inner(layer, json.has("TopicArn") ? Wrapper.SNS : Wrapper.MNS, member(json, "Message"));
        }
        if (json.has("specversion")) {
            return inner(layer, Wrapper.CLOUD_EVENT, dataOfCloudEvent(json));
        }
        return json.has("content-type") && json.has("properties")
                ? inner(layer, Wrapper.CELERY, member(json, "body"))
                : null;
    }

    private static @Nullable Content<String> inner(Content<String> layer, Wrapper wrapper, @Nullable String text) {
        return text == null ? null : layer.inside(wrapper, text);
    }

    private static @Nullable String member(JsonNode envelope, String name) {
        return envelope.hasNonNull(name) ? text(envelope.path(name)) : null;
    }

    /** A CloudEvent embeds JSON data directly, so JSON in a string keeps its quotes: it was serialized twice. */
    private static @Nullable String dataOfCloudEvent(JsonNode event) {
        JsonNode data = event.path("data");
        boolean isSerializedTwice = data.isString()
                && (!event.has("datacontenttype")
                        || text(event.path("datacontenttype")).contains("json"))
                && parse(data.stringValue().strip()).isContainer();
        return isSerializedTwice ? data.toString() : member(event, event.has("data_base64") ? "data_base64" : "data");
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
