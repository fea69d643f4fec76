package dev.polyqueue.api.mns.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.XmlWriter;
import dev.polyqueue.platform.http.JsonBody;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.LogicalType;

/**
 * Converts between JSON and records (JSON contract section 3). Each record component is a member with the component's
 * name, capitalized. Null stands for an absent member. When reading, unknown members are ignored, and no value is
 * converted to another JSON type.
 */
final class JsonBinder {

    static final String CONTENT_TYPE = "application/json;charset=utf-8";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .withConfigOverride(List.class, list -> list.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
            .withConfigOverride(Map.class, map -> map.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
            .build();

    private JsonBinder() {}

    /** @throws MnsException if the body is not a JSON object */
    private static ObjectNode parse(byte[] body) {
        try (JsonParser parser = JsonBody.open(body)) {
            if (MAPPER.readTree(parser) instanceof ObjectNode object) {
                return object;
            }
        } catch (JacksonException notJson) {
            throw MnsErrors.invalidArgument("The body is not well-formed JSON: " + JsonBody.syntaxError(notJson));
        }
        throw MnsErrors.invalidArgument("The body must be a JSON object");
    }

    /**
     * Creates a record, without checking its constraints.
     *
     * @throws MnsException if the body is not a JSON object, or a value has the wrong type or characters that XML
     *     clients could not receive
     */
    static <T> T bind(byte[] json, Class<T> record) {
        ObjectNode body = parse(json);
        checkCharacters("The body", body);
        try {
            return MAPPER.treeToValue(body, record);
        } catch (JacksonException unreadable) {
            String name = "The body";
            for (JacksonException.Reference step : unreadable.getPath()) {
                name = step.getPropertyName() == null ? "An entry of " + name : step.getPropertyName();
            }
            throw MnsErrors.invalidArgument(name
                    + (unreadable instanceof MismatchedInputException mismatch
                            ? " must be " + jsonType(mismatch.getTargetType())
                            : " is out of range"));
        }
    }

    private static void checkCharacters(String name, JsonNode value) {
        if (value.isString() && !XmlWriter.isLegal(value.stringValue())) {
            throw MnsErrors.invalidArgument(name + " has characters that XML does not allow. Encode it in Base64");
        }
        if (value.isArray()) {
            value.forEach(entry -> checkCharacters(name, entry));
        } else {
            value.forEachEntry(JsonBinder::checkCharacters);
        }
    }

    private static String jsonType(@Nullable Class<?> type) {
        if (type == String.class) {
            return "a string";
        }
        if (type == Integer.class) {
            return "an integer";
        }
        return type != null && List.class.isAssignableFrom(type) ? "an array" : "a JSON object";
    }

    static ObjectNode toTree(Object record) {
        return MAPPER.valueToTree(record);
    }

    /** Writes a record or a tree in UTF-8. */
    static byte[] write(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }
}
