package dev.polyqueue.api.aws.protocol;

import dev.polyqueue.platform.http.JsonBody;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes the JSON documents inside parameters, such as policies, as plain values: {@code Map} in the order
 * read, {@code List}, {@code String}, {@code Long} or {@code BigDecimal}, {@code Boolean}. When reading, members with
 * the value null are dropped.
 */
public final class Json {

    /**
     * The size limit of the largest document, a filter policy. Other policies have far lower limits, but those exclude
     * white space.
     */
    private static final int MAX_LENGTH = 256 * 1024;

    private static final JsonMapper TREES = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    private static final JsonMapper TREES_WITHOUT_NULLS = TREES.rebuild()
            .disable(JsonNodeFeature.READ_NULL_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private Json() {}

    /**
     * @throws tools.jackson.core.JacksonException if the input is not exactly one JSON value, is too long, has too many
     *     parts or is nested too deeply
     */
    public static @Nullable Object read(byte[] utf8) {
        checkLength(utf8.length);
        return document(JsonBody.open(utf8));
    }

    /**
     * @throws tools.jackson.core.JacksonException if the input is not exactly one JSON value, is too long, has too many
     *     parts or is nested too deeply
     */
    public static @Nullable Object read(String text) {
        checkLength(text.length());
        return document(JsonBody.open(text));
    }

    /**
     * Like {@link #read(String)}, but returns a tree, and takes additional features.
     *
     * @throws tools.jackson.core.JacksonException as {@link #read(String)}
     */
    public static JsonNode readTreeWithoutNulls(String text, StreamReadFeature... features) {
        checkLength(text.length());
        try (JsonParser parser = JsonBody.open(text, features)) {
            first(parser);
            JsonNode tree = TREES_WITHOUT_NULLS.readValue(parser, JsonNode.class);
            checkEnd(parser);
            return tree;
        } catch (NumberFormatException hugeExponent) {
            throw new StreamReadException(null, "number out of range", hugeExponent);
        }
    }

    /**
     * Like {@link #read(String)}, but returns a tree, which keeps members with the value null.
     *
     * @throws tools.jackson.core.JacksonException as {@link #read(String)}
     */
    public static JsonNode readTree(String text) {
        checkLength(text.length());
        try (JsonParser parser = JsonBody.open(text)) {
            return TREES.readValue(parser, JsonNode.class);
        } catch (NumberFormatException hugeExponent) {
            throw new StreamReadException(null, "Number out of range", hugeExponent);
        }
    }

    /**
     * Reads some string members of an object and skips the rest, so the text can be as large as a message. Any other
     * JSON value has no members.
     *
     * @throws tools.jackson.core.JacksonException if the input is not exactly one JSON value
     */
    public static Map<String, String> readStrings(String text, Predicate<String> isWanted) {
        Map<String, String> strings = new LinkedHashMap<>();
        try (JsonParser parser = JsonBody.scan(text)) {
            if (first(parser) == JsonToken.START_OBJECT) {
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    if (parser.nextToken() == JsonToken.VALUE_STRING && isWanted.test(name)) {
                        strings.put(name, parser.getString());
                    } else {
                        strings.remove(name); // the last duplicate wins
                        parser.skipChildren();
                    }
                }
            } else {
                parser.skipChildren();
            }
            checkEnd(parser);
        }
        return strings;
    }

    /** Whether the text is exactly one JSON value. It can be as large as a message. */
    public static boolean isValid(String text) {
        try {
            readStrings(text, _ -> false);
            return true;
        } catch (JacksonException _) {
            return false;
        }
    }

    /** Writes a tree, or a value of the types that {@link #read(String)} returns, without whitespace. */
    public static String write(@Nullable Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    private static void checkLength(int length) {
        if (length > MAX_LENGTH) {
            throw new StreamConstraintsException("The document must not be larger than 256 KB");
        }
    }

    private static @Nullable Object document(JsonParser input) {
        try (JsonParser parser = input) {
            Object value = value(parser, first(parser));
            checkEnd(parser);
            return value;
        }
    }

    private static JsonToken first(JsonParser parser) {
        JsonToken first = parser.nextToken();
        if (first == null) {
            throw new StreamReadException(parser, "no JSON value");
        }
        return first;
    }

    private static void checkEnd(JsonParser parser) {
        if (parser.nextToken() != null) {
            throw new StreamReadException(parser, "more than one JSON value");
        }
    }

    private static @Nullable Object value(JsonParser parser, JsonToken token) {
        return switch (token) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> integer(parser);
            case VALUE_NUMBER_FLOAT -> decimal(parser);
            case VALUE_TRUE -> Boolean.TRUE;
            case VALUE_FALSE -> Boolean.FALSE;
            case VALUE_NULL -> null;
            default -> throw new StreamReadException(parser, "unexpected " + token);
        };
    }

    private static Object integer(JsonParser parser) {
        return switch (parser.getNumberType()) {
            case INT, LONG -> parser.getLongValue();
            default -> decimal(parser);
        };
    }

    private static BigDecimal decimal(JsonParser parser) {
        try {
            return parser.getDecimalValue();
        } catch (NumberFormatException hugeExponent) {
            throw new StreamReadException(parser, "number out of range", hugeExponent);
        }
    }

    private static Map<String, Object> object(JsonParser parser) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            Object value = value(parser, parser.nextToken());
            if (value != null) {
                members.put(name, value);
            }
        }
        return members;
    }

    private static List<@Nullable Object> array(JsonParser parser) {
        List<@Nullable Object> items = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            items.add(value(parser, token));
        }
        return items;
    }
}
