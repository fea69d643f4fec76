package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.security.keys.Rights;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request for any operation.
 *
 * @param path the variable parts of the path, decoded, in order
 * @param query the decoded query parameters; if a name occurs several times, the first value
 * @param headers returns the value of a header, or null
 * @param baseUrl scheme, host, port and path prefix as the caller wrote them
 * @param caller the client
 * @param rights what the caller may do
 */
record Call(
        List<String> path,
        Map<String, String> query,
        Function<String, @Nullable String> headers,
        byte[] body,
        String baseUrl,
        Caller caller,
        Rights rights) {

    /** The OCID of the addressed resource: the first variable part of the path. */
    String id() {
        return path.get(0);
    }

    @Nullable
    String header(String name) {
        return headers.apply(name);
    }

    /** The body, which must be a JSON object. */
    JsonFields fields() {
        return JsonFields.parse(body);
    }

    /** A query parameter; an empty one counts as absent. */
    @Nullable
    String text(String name) {
        String value = query.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** A query parameter with a number of characters in the given range; null if it is absent. */
    @Nullable
    String text(String name, int min, int max) {
        String value = text(name);
        return value == null ? null : JsonFields.checkLength(name, value, min, max);
    }

    /** A query parameter that contains an identifier; null if it is absent. */
    @Nullable
    String identifier(String name) {
        String value = text(name);
        return value == null ? null : JsonFields.checkIdentifier(name, value);
    }

    /**
     * A numeric query parameter; null if it is absent.
     *
     * @throws OciException if the value is not a number or out of range
     */
    @Nullable
    Integer integer(String name, int min, int max) {
        String value = text(name);
        if (value == null) {
            return null;
        }
        try {
            return JsonFields.checkRange(name, Integer.parseInt(value), min, max);
        } catch (NumberFormatException notANumber) {
            throw OciErrors.invalid(name + " must be an integer from " + min + " to " + max);
        }
    }

    /** A query parameter that names an enum constant, ignoring case and underscores; null if it is absent. */
    <E extends Enum<E>> @Nullable E choice(String name, Class<E> type) {
        String value = text(name);
        if (value == null) {
            return null;
        }
        for (E constant : type.getEnumConstants()) {
            if (constant.name().replace("_", "").equalsIgnoreCase(value.replace("_", ""))) {
                return constant;
            }
        }
        throw OciErrors.invalid(name + " must be one of " + List.of(type.getEnumConstants()));
    }
}
