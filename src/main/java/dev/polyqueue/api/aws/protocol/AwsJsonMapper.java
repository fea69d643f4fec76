package dev.polyqueue.api.aws.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** The Jackson mapper for the JSON protocol (SQS contract sections 1.1, 1.2). */
final class AwsJsonMapper {

    static final JsonMapper INSTANCE = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.WRAP_EXCEPTIONS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .changeDefaultPropertyInclusion(
                    _ -> JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
            .withConfigOverride(
                    List.class, list -> list.setNullHandling(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)))
            .withConfigOverride(
                    Map.class, map -> map.setNullHandling(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.SKIP)))
            .addModule(new SimpleModule("aws-json")
                    .addDeserializer(String.class, new StringDeserializer(false))
                    .addDeserializer(Integer.class, new IntegerDeserializer())
                    .addDeserializer(byte[].class, new BlobDeserializer())
                    .addSerializer(String.class, new StringSerializer())
                    .addSerializer(Utf8Bytes.class, new Utf8Serializer()))
            .build();

    private AwsJsonMapper() {}

    /** The error for a token of the wrong type (SQS contract section 2). */
    static AwsException unexpected(JsonToken token, @Nullable Class<?> wanted) {
        return switch (token) {
            case START_OBJECT -> AwsError.STRUCTURE_NOT_EXPECTED.exception();
            case START_ARRAY -> AwsError.LIST_NOT_EXPECTED.exception();
            case VALUE_STRING -> notConvertible("STRING_VALUE", wanted);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> notConvertible("NUMBER_VALUE", wanted);
            case VALUE_TRUE -> notConvertible("TRUE_VALUE", wanted);
            case VALUE_FALSE -> notConvertible("FALSE_VALUE", wanted);
            case VALUE_NULL -> notConvertible("NULL_VALUE", wanted);
            default -> AwsError.NOT_JSON.exception();
        };
    }

    private static AwsException notConvertible(String found, @Nullable Class<?> wanted) {
        return AwsError.NOT_CONVERTIBLE.exception(found, nameOf(wanted));
    }

    private static String nameOf(@Nullable Class<?> type) {
        if (type == null || type.isRecord()) {
            return "a Structure";
        }
        if (type == String.class || type == Integer.class) {
            return type == String.class ? "a String" : "an Integer";
        }
        if (type == Boolean.class) {
            return "a Boolean";
        }
        return Map.class.isAssignableFrom(type) ? "a Map" : "a List";
    }

    /** Accepts a number in place of a string only as a map value, where some clients send one. */
    private static final class StringDeserializer extends ValueDeserializer<String> {

        private final boolean takesNumbers;

        StringDeserializer(boolean takesNumbers) {
            this.takesNumbers = takesNumbers;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            return new StringDeserializer(property != null && property.getType().isMapLikeType());
        }

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) {
            JsonToken token = parser.currentToken();
            if (token == JsonToken.VALUE_STRING || takesNumbers && token.isNumeric()) {
                return parser.getString();
            }
            throw unexpected(token, String.class);
        }
    }

    private static final class IntegerDeserializer extends ValueDeserializer<Integer> {

        @Override
        public Integer deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.hasToken(JsonToken.VALUE_NUMBER_INT) && parser.getNumberType() == JsonParser.NumberType.INT) {
                return parser.getIntValue();
            }
            if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                double number = parser.getDoubleValue();
                if (number == (int) number) { // such as 30.0
                    return (int) number;
                }
            }
            throw unexpected(parser.currentToken(), Integer.class);
        }
    }

    private static final class BlobDeserializer extends ValueDeserializer<byte[]> {

        @Override
        public byte[] deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.hasToken(JsonToken.VALUE_STRING)) {
                return Blobs.decode(parser.getString(), parser.currentName());
            }
            throw unexpected(parser.currentToken(), String.class);
        }
    }

    /** Writes a lone surrogate as a question mark. An error message can contain one when it quotes the request. */
    private static final class StringSerializer extends ValueSerializer<String> {

        @Override
        public void serialize(String text, JsonGenerator generator, SerializationContext context) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            generator.writeUTF8String(utf8, 0, utf8.length);
        }
    }

    private static final class Utf8Serializer extends ValueSerializer<Utf8Bytes> {

        @Override
        public void serialize(Utf8Bytes text, JsonGenerator generator, SerializationContext context) {
            generator.writeUTF8String(text.bytes(), 0, text.bytes().length);
        }
    }
}
