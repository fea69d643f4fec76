package dev.polyqueue.admin;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Extracts an application's payload from the wrappers that SDKs, frameworks and topics put around it: Base64, JSON in a
 * string, notifications of SNS and MNS, CloudEvents, and Celery's envelope. No method fails on any body. The console
 * searches only bodies that {@code MessageSearchRepository} recognizes as encoded, so add new envelopes there too.
 */
public final class MessageBodies {

    private static final int MAX_LAYERS = 8;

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
        return typedFields(body, path).stream().map(Field::text).distinct().toList();
    }

    /** @param text a string without its quotes, or any other value as JSON */
    public record Field(String text, boolean isString) {}

    /** Like {@link #fields}, but tells strings from other values. */
    public static List<Field> typedFields(byte[] body, String path) {
        return find(body, List.of(path.split("\\.", -1))).stream()
                .map(found -> new Field(found.value.text(), found.value.isString()))
                .toList();
    }

    /**
     * Like {@link #fields}, but returns JSON values with their wrappers. A value that is larger than any that a check
     * can expect is only outlined.
     *
     * @param path the names and array indexes; empty for each layer that is JSON
     */
    public static List<Content<JsonNode>> valuesAt(byte[] body, List<String> path) {
        return find(body, path).stream()
                .map(found -> found.with(found.value.toNode()))
                .toList();
    }

    /** Reads a text as a JSON literal, or else as a string. Outlines a large value, like {@link #valuesAt}. */
    public static JsonNode literal(String text) {
        return JsonText.parse(text).map(JsonText::toNode).orElseGet(() -> StringNode.valueOf(text));
    }

    /** The strings, numbers, booleans and nulls in a JSON array; empty if the text is not one. */
    public static List<JsonNode> scalarElements(String text) {
        return JsonText.parse(text).map(JsonText::scalarElements).orElse(List.of());
    }

    private static List<Content<JsonText>> find(byte[] body, List<String> path) {
        List<Content<JsonText>> values = new ArrayList<>();
        for (Content<String> layer : contents(body)) {
            parse(layer.value)
                    .flatMap(root -> at(layer.with(root), path)
                            .or(() -> celeryKeywordArguments(root).flatMap(named -> at(layer.with(named), path))))
                    .ifPresent(found -> values.addFirst(found));
        }
        return values;
    }

    private static Optional<Content<JsonText>> at(Content<JsonText> root, List<String> path) {
        Optional<Content<JsonText>> found = Optional.of(root);
        for (String step : path) {
            found = found.flatMap(MessageBodies::unquoted)
                    .flatMap(parent -> parent.value.child(step).map(parent::with));
        }
        return found;
    }

    private static Optional<Content<JsonText>> unquoted(Content<JsonText> content) {
        return content.value.isString()
                ? parse(content.value.text()).map(inner -> content.inside(Wrapper.JSON_STRING, inner))
                : Optional.of(content);
    }

    /** Celery's body is an array of positional arguments, keyword arguments and callbacks. */
    private static Optional<JsonText> celeryKeywordArguments(JsonText json) {
        boolean isCall = json.isArray()
                && json.child("0").filter(JsonText::isArray).isPresent()
                && json.child("2").filter(last -> last.has("callbacks")).isPresent()
                && !json.has("3");
        return isCall ? json.child("1") : Optional.empty();
    }

    private static @Nullable Content<String> unwrap(Content<String> layer) {
        String text = layer.value.strip();
        if (text.startsWith("<")) {
            // The parser of the JDK prints to standard error and throws unchecked exceptions for some document types.
            return text.contains("<Notification") && !text.contains("<!DOCTYPE")
                    ? inner(layer, Wrapper.MNS, messageOfXmlNotification(text))
                    : null;
        }
        JsonText json = parse(text).orElse(null);
        if (json == null) {
            return inner(layer, Wrapper.BASE64, fromBase64(text));
        }
        if (json.isString()) {
            return inner(layer, Wrapper.JSON_STRING, json.text());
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

    private static @Nullable String member(JsonText envelope, String name) {
        return envelope.child(name)
                .filter(value -> !value.isNull())
                .map(JsonText::text)
                .orElse(null);
    }

    /** A CloudEvent embeds JSON data directly, so JSON in a string keeps its quotes: it was serialized twice. */
    private static @Nullable String dataOfCloudEvent(JsonText event) {
        boolean isJson = event.child("datacontenttype")
                .map(type -> type.text().contains("json"))
                .orElse(true);
        return event.child("data")
                .filter(data -> isJson
                        && data.isString()
                        && parse(data.text()).filter(JsonText::isContainer).isPresent())
                .map(JsonText::toString)
                .orElseGet(() -> member(event, event.has("data_base64") ? "data_base64" : "data"));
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
        } catch (XMLStreamException _) {
            return null;
        }
    }

    /** Null unless it is Base64 of printable text. */
    public static @Nullable String fromBase64(String text) {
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
        } catch (IllegalArgumentException | CharacterCodingException _) {
            return null;
        }
    }

    /** Empty unless the text is an object, an array or a string. */
    private static Optional<JsonText> parse(String text) {
        String json = text.strip();
        return !json.isEmpty() && "{[\"".indexOf(json.charAt(0)) >= 0 ? JsonText.parse(json) : Optional.empty();
    }
}
