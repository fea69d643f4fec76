package dev.polyqueue.admin;

import dev.polyqueue.platform.http.JsonBody;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** A valid JSON value that is kept as text, because a tree can take fifty times as much memory as the message. */
final class JsonText {

    /** More than a check's expected value can have, since that is part of a URL of at most 64 KB. */
    private static final int MAX_TREE_TOKENS = 64 * 1024;

    private static final int MAX_OUTLINED_MEMBERS = 10_000;
    private static final RawValue ELLIPSIS = new RawValue("...");

    /** Keeps the digits of numbers, so that {@code 10.50} is found as it was written. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** As {@link #JSON} writes it, so each name has only one spelling. */
    private final String json;

    private JsonText(String json) {
        this.json = json;
    }

    /** Empty unless the text is one JSON value. */
    static Optional<JsonText> parse(String text) {
        try (JsonParser parser = JsonBody.scan(text)) {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            JsonText value = copy(parser);
            return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (JacksonException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static JsonText copy(JsonParser parser) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = JSON.createGenerator(text)) {
            generator.copyCurrentStructureExact(parser);
        }
        return new JsonText(text.toString());
    }

    boolean isString() {
        return json.startsWith("\"");
    }

    boolean isArray() {
        return json.startsWith("[");
    }

    boolean isContainer() {
        return isArray() || json.startsWith("{");
    }

    boolean isNull() {
        return json.equals("null");
    }

    /** A string without its quotes, and anything else as JSON without spaces. */
    String text() {
        return isString() ? read(JsonParser::getString) : json;
    }

    boolean has(String step) {
        return child(step).isPresent();
    }

    /** An object's last member with this name, or an array's element with this index. */
    Optional<JsonText> child(String step) {
        if (isArray()) {
            return step.matches("[0-9]{1,9}") ? element(Integer.parseInt(step)) : Optional.empty();
        }
        boolean mayHaveIt = json.contains(JSON.writeValueAsString(step)); // saves a pass for most names
        return isContainer() && mayHaveIt ? member(step) : Optional.empty();
    }

    private Optional<JsonText> element(int index) {
        return read(parser -> {
            for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                if (i == index) {
                    return Optional.of(copy(parser));
                }
                parser.skipChildren();
            }
            return Optional.empty();
        });
    }

    private Optional<JsonText> member(String name) {
        return read(parser -> {
            JsonText found = null;
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                parser.nextToken();
                if (name.equals(parser.currentName())) {
                    found = copy(parser);
                } else {
                    parser.skipChildren();
                }
            }
            return Optional.ofNullable(found);
        });
    }

    /** An array's strings, numbers, booleans and nulls. */
    List<JsonNode> scalarElements() {
        return read(parser -> {
            List<JsonNode> scalars = new ArrayList<>();
            while (isArray() && parser.nextToken() != JsonToken.END_ARRAY) {
                if (parser.currentToken().isScalarValue()) {
                    scalars.add(JSON.readTree(parser));
                }
                parser.skipChildren();
            }
            return scalars;
        });
    }

    /** The value's tree. A very large one is only outlined, as in <code>{"items":...}</code>, and equals no other. */
    JsonNode toNode() {
        if (!read(JsonText::isTooLargeForTree)) {
            return read(JSON::readTree);
        }
        return isArray() ? JSON.createArrayNode().addRawValue(ELLIPSIS) : read(JsonText::outline);
    }

    private static boolean isTooLargeForTree(JsonParser parser) {
        int tokens = 0;
        while (tokens < MAX_TREE_TOKENS && parser.nextToken() != null) {
            tokens++;
        }
        return tokens == MAX_TREE_TOKENS;
    }

    private static ObjectNode outline(JsonParser parser) {
        ObjectNode outline = JSON.createObjectNode();
        while (outline.size() < MAX_OUTLINED_MEMBERS && parser.nextToken() != JsonToken.END_OBJECT) {
            outline.putRawValue(parser.currentName(), ELLIPSIS);
            parser.nextToken();
            parser.skipChildren();
        }
        return outline;
    }

    /** @param reader gets a parser at the value's first token */
    private <T> T read(Function<JsonParser, T> reader) {
        try (JsonParser parser = JsonBody.scan(json)) {
            parser.nextToken();
            return reader.apply(parser);
        }
    }

    @Override
    public String toString() {
        return json;
    }
}
