package dev.polyqueue.api.aws.sns.http;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.platform.http.JsonBody;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** A JSON object in a delivery policy. Every method throws {@link InvalidDeliveryPolicyException} for a bad value. */
record PolicyObject(Map<?, ?> members) {

    /** @param names the allowed member names */
    static PolicyObject parse(String text, String... names) {
        try {
            return of("the policy", Json.read(text), names);
        } catch (JacksonException notJson) {
            throw new InvalidDeliveryPolicyException("failed to parse JSON. " + JsonBody.syntaxError(notJson));
        }
    }

    private static PolicyObject of(String name, @Nullable Object value, String... names) {
        if (!(value instanceof Map<?, ?> members)) {
            throw new InvalidDeliveryPolicyException(name + " must be a JSON object");
        }
        for (Object member : members.keySet()) {
            if (!List.of(names).contains(member)) {
                throw new InvalidDeliveryPolicyException("Unexpected JSON member: " + member);
            }
        }
        return new PolicyObject(members);
    }

    /** @param names the member names allowed in the nested object */
    Optional<PolicyObject> object(String name, String... names) {
        return Optional.ofNullable(members.get(name)).map(value -> of(name, value, names));
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(members.get(name)).map(Object::toString);
    }

    /** Refuses a number in quotes, as SNS does. */
    Optional<Integer> integer(String name, int min, int max) {
        return Optional.ofNullable(members.get(name)).map(value -> {
            if (value instanceof Long number && number >= min && number <= max) {
                return number.intValue();
            }
            throw new InvalidDeliveryPolicyException(name + " must be an integer between " + min + " and " + max);
        });
    }

    /** A boolean member; false if it is absent. */
    boolean flag(String name) {
        String text = text(name).orElse("false");
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new InvalidDeliveryPolicyException(name + " must be true or false");
        }
        return Boolean.parseBoolean(text);
    }
}
