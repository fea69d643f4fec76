package dev.polyqueue.provisioning;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.JsonSize;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The body of a console request that declares or changes one queue, consumer group, topic or subscription. It has the
 * format of an entry in a queue file and is read by the same readers. As in a JSON merge patch, null removes an
 * attribute: it is read as the empty text.
 */
public final class RequestDeclaration {

    /** The same bound as for a queue file in a request. */
    private static final int MAX_CHARS = 1 << 20;

    private static final Location BODY = Location.of("body");

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** @throws InvalidRequestException if the body is too large */
    public RequestDeclaration(Map<String, ?> body) {
        if (JsonSize.writeAtMost(MAX_CHARS, body) == null) {
            throw new InvalidRequestException("The body must not be longer than " + MAX_CHARS + " characters");
        }
        body.forEach((key, value) -> fields.put(key, value == null ? "" : value));
    }

    /** Adds the keys {@code account} and {@code region}, which a request has in its query. */
    public RequestDeclaration ownedBy(Account owner) {
        refusing("belongs in the query string, not in the body", "account", "region");
        fields.put("account", owner.id());
        fields.put("region", owner.region());
        return this;
    }

    /** Refuses keys that only a new object can have. */
    public RequestDeclaration unchangeable(String... keys) {
        return refusing("cannot be changed", keys);
    }

    /** Refuses the key of nested objects, such as a topic's subscriptions. One request creates one object. */
    public RequestDeclaration withoutNested(String key) {
        return refusing("must be created by separate requests", key);
    }

    /** Reads a removed attribute as the value that unsets it, for a number, which cannot be empty. */
    public RequestDeclaration clearedAs(String key, Object unset) {
        fields.replace(key, "", unset);
        return this;
    }

    private RequestDeclaration refusing(String reason, String... keys) {
        for (String key : keys) {
            if (fields.containsKey(key)) {
                throw new InvalidRequestException(key + " " + reason);
            }
        }
        return this;
    }

    /**
     * Reads the declaration.
     *
     * @param reader may return null only if it has added a problem
     * @throws InvalidRequestException with all problems that the reader has found
     */
    public <T> T read(BiFunction<Value, Problems, @Nullable T> reader) {
        Problems problems = new Problems();
        T result = reader.apply(value(fields), problems);
        if (problems.count() > 0) {
            throw new InvalidRequestException(String.join(". ", problems.texts()));
        }
        return Objects.requireNonNull(result);
    }

    private static Value value(@Nullable Object json) {
        return switch (json) {
            case Map<?, ?> object ->
                new Value.Entries(
                        BODY,
                        object.entrySet().stream()
                                .map(member -> new Value.Entry(
                                        BODY, String.valueOf(member.getKey()), value(member.getValue())))
                                .toList());
            case List<?> array ->
                new Value.Items(
                        BODY, array.stream().map(RequestDeclaration::value).toList());
            case null, default -> new Value.Scalar(BODY, Objects.toString(json, ""), type(json));
        };
    }

    private static Value.Type type(@Nullable Object scalar) {
        return switch (scalar) {
            case null -> Value.Type.NOTHING;
            case Double _ -> Value.Type.DECIMAL;
            case Number _ -> Value.Type.INTEGER;
            case Boolean _ -> Value.Type.FLAG;
            default -> Value.Type.TEXT;
        };
    }
}
