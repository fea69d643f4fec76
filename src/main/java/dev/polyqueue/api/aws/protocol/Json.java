package dev.polyqueue.api.aws.protocol;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes the JSON documents inside parameters, such as policies, as plain values: {@code Map} in the order read, {@code List}, {@code String}, {@code Long} or
 * {@code BigDecimal}, {@code Boolean}. When reading, members with the value null are dropped.
 */
public final class Json {

    /** Far more than any valid request has. As objects, the millions that fit into a body would take hundreds of megabytes. */
    private static final int MAX_TOKENS = 100_000;

    static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
            .build();
    private static final JsonFactory STRICT_FACTORY = FACTORY.rebuild()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private Json() {}

    /** @throws tools.jackson.core.JacksonException if the input is not exactly one JSON value, has too many parts or is nested too deeply */
    public static @Nullable Object read(byte[] utf8) {
        return document(FACTORY.createParser(ObjectReadContext.empty(), utf8, 0, utf8.length));
    }

    /** @throws tools.jackson.core.JacksonException if the input is not exactly one JSON value, has too many parts or is nested too deeply */
    public static @Nullable Object read(String text) {
        return document(FACTORY.createParser(ObjectReadContext.empty(), text));
    }

    /**
     * Like {@link #read(String)}, but refuses an object with two members of the same name.
     *
     * @throws tools.jackson.core.JacksonException as {@link #read(String)}
     */
    public static @Nullable Object readStrictly(String text) {
        return document(STRICT_FACTORY.createParser(ObjectReadContext.empty(), text));
    }

    /** Writes a value of the types that {@link #read(String)} returns, without whitespace. */
    public static String write(@Nullable Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    private static @Nullable Object document(JsonParser input) {
        try (JsonParser parser = input) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw new StreamReadException(parser, "no JSON value");
            }
            Object value = value(parser, first);
            if (parser.nextToken() != null) {
                throw new StreamReadException(parser, "more than one JSON value");
            }
            return value;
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
