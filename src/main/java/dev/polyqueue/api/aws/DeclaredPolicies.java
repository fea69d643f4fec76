package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.protocol.Json;
import java.util.Objects;

/** Prepares declared SQS and SNS attributes for comparison with their earlier versions. */
public final class DeclaredPolicies {

    private DeclaredPolicies() {}

    /** Parses a valid policy, so that its formatting does not matter. Returns any other attribute as it is. */
    public static Object parseIfPolicy(String name, String text) {
        return name.endsWith("Policy") && !text.isEmpty() && Json.isValid(text)
                ? Objects.requireNonNullElse(Json.read(text), text)
                : text;
    }
}
