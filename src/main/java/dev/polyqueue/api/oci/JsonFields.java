package dev.polyqueue.api.oci;

import dev.polyqueue.platform.web.JsonBody;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeType;

/**
 * A JSON object of a request. Null fields count as absent, and unknown fields are ignored (contract section 2.2). A
 * field of the wrong JSON type is refused with {@code CannotParseRequest}.
 */
public final class JsonFields {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_IDENTIFIER_LENGTH = 255;
    private static final int MAX_BATCH = 20;

    private final JsonNode object;

    private JsonFields(JsonNode object) {
        this.object = object;
    }

    static JsonFields parse(byte[] body) {
        if (body.length == 0) {
            throw OciErrors.cannotParse("The request has no body");
        }
        try {
            return object("The body", JSON.readTree(body));
        } catch (JacksonException notJson) {
            throw OciErrors.cannotParse("The body is not well-formed JSON: " + JsonBody.syntaxError(notJson));
        }
    }

    /** Creates an object from a map, whose values may be maps, lists, strings, numbers, booleans and null. */
    public static JsonFields of(Map<String, ?> members) {
        return new JsonFields(JSON.valueToTree(members));
    }

    private static JsonFields object(String name, JsonNode node) {
        if (!node.isObject()) {
            throw OciErrors.cannotParse(name + " must be a JSON object");
        }
        return new JsonFields(node);
    }

    public boolean has(String name) {
        return find(name) != null;
    }

    @Nullable
    String text(String name) {
        JsonNode value = find(name, JsonNodeType.STRING, "a string");
        return value == null ? null : wellFormed(name, value.stringValue());
    }

    /** @throws OciException if the field is absent */
    String requiredText(String name) {
        String value = text(name);
        if (value == null) {
            throw OciErrors.missing(name);
        }
        return value;
    }

    /** A string with a number of characters in the given range; null if absent. */
    @Nullable
    String text(String name, int min, int max) {
        String value = text(name);
        return value == null ? null : checkLength(name, value, min, max);
    }

    /** @throws OciException if the field is absent or not a valid identifier */
    public String requiredIdentifier(String name) {
        return checkIdentifier(name, requiredText(name));
    }

    @Nullable
    Integer integer(String name, int min, int max) {
        JsonNode value = find(name, JsonNodeType.NUMBER, "an integer");
        if (value == null) {
            return null;
        }
        if (!value.isIntegralNumber()) {
            throw OciErrors.cannotParse(name + " must be an integer");
        }
        if (!value.canConvertToInt()) {
            throw OciErrors.invalid(name + " must be from " + min + " to " + max);
        }
        return checkRange(name, value.intValue(), min, max);
    }

    @Nullable
    Boolean flag(String name) {
        JsonNode value = find(name, JsonNodeType.BOOLEAN, "true or false");
        return value == null ? null : value.booleanValue();
    }

    @Nullable
    JsonFields object(String name) {
        JsonNode value = find(name);
        return value == null ? null : object(name, value);
    }

    /** A list of objects; null if absent. */
    @Nullable
    List<JsonFields> objects(String name) {
        return list(name, entry -> object("An entry of " + name, entry));
    }

    /** A list of strings; null if absent. */
    @Nullable
    List<String> texts(String name) {
        return list(name, entry -> {
            if (!entry.isString()) {
                throw OciErrors.cannotParse("An entry of " + name + " must be a string");
            }
            return wellFormed(name, entry.stringValue());
        });
    }

    private <T> @Nullable List<T> list(String name, Function<JsonNode, T> reader) {
        JsonNode list = find(name, JsonNodeType.ARRAY, "an array");
        return list == null ? null : list.valueStream().map(reader).toList();
    }

    /**
     * The 1 to 20 objects of a batch.
     *
     * @throws OciException if the field is absent or has another number of entries
     */
    List<JsonFields> batch(String name) {
        List<JsonFields> entries = objects(name);
        if (entries == null) {
            throw OciErrors.missing(name);
        }
        checkRange("the number of " + name, entries.size(), 1, MAX_BATCH);
        return entries;
    }

    /** The names of the fields, in the order sent. */
    List<String> names() {
        return List.copyOf(object.propertyNames());
    }

    /** A map of strings, in the order sent; null if absent. */
    @Nullable
    Map<String, String> map(String name) {
        JsonFields fields = object(name);
        if (fields == null) {
            return null;
        }
        Map<String, String> map = new LinkedHashMap<>();
        for (String key : fields.names()) {
            String value = fields.text(key);
            if (value != null) {
                map.put(wellFormed("A key of " + name, key), value);
            }
        }
        return map;
    }

    /** All fields by name. Their values must be strings, numbers or booleans. */
    Map<String, Object> scalars() {
        Map<String, Object> scalars = new LinkedHashMap<>();
        for (String key : names()) {
            JsonNode value = find(key);
            if (value != null) {
                scalars.put(wellFormed("A key", key), scalar(key, value));
            }
        }
        return scalars;
    }

    private static Object scalar(String name, JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> wellFormed(name, value.stringValue());
            case NUMBER -> value.numberValue();
            case BOOLEAN -> value.booleanValue();
            default -> throw OciErrors.cannotParse(name + " must be a string, a number, true or false");
        };
    }

    /** @throws OciException if UTF-8 cannot encode the text */
    static String wellFormed(String name, String text) {
        if (!isWellFormed(text)) {
            throw OciErrors.cannotParse(name + " contains an unpaired surrogate");
        }
        return text;
    }

    /** Whether UTF-8 can encode a text. Unpaired surrogates could be neither stored nor returned. */
    static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSurrogatePair(text.charAt(i), i + 1 < text.length() ? text.charAt(i + 1) : 0)) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    /** The field's value as it is; null if absent. */
    @Nullable
    JsonNode find(String name) {
        JsonNode value = object.get(name);
        return value == null || value.isNull() ? null : value;
    }

    private @Nullable JsonNode find(String name, JsonNodeType type, String expected) {
        JsonNode value = find(name);
        if (value != null && value.getNodeType() != type) {
            throw OciErrors.cannotParse(name + " must be " + expected);
        }
        return value;
    }

    /** @throws OciException if the value is out of range */
    static int checkRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw OciErrors.invalid(name + " must be from " + min + " to " + max + ", not " + value);
        }
        return value;
    }

    /** Checks the number of characters (code points) of a text. */
    static String checkLength(String name, String value, int min, int max) {
        int length = value.codePointCount(0, value.length());
        if (length < min || length > max) {
            throw OciErrors.invalid(name + " must have " + min + " to " + max + " characters, not " + length);
        }
        return value;
    }

    /**
     * Checks an identifier: 1 to 255 characters without control characters.
     *
     * @throws OciException if the identifier is invalid
     */
    static String checkIdentifier(String name, String value) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw OciErrors.invalid(name + " must not have control characters");
        }
        return checkLength(name, value, 1, MAX_IDENTIFIER_LENGTH);
    }
}
