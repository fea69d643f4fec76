package dev.polyqueue.api.aws.sns.subscription;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.REDRIVE_POLICY;

import dev.polyqueue.api.aws.protocol.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The members of a subscription's redrive policy (contract section 3.2). Unlike a queue's policy, it has only a target.
 */
public final class RedrivePolicy {

    public static final String TARGET = "deadLetterTargetArn";

    private RedrivePolicy() {}

    /** The names of all members but the target, in the order written. */
    static List<String> unknownMembers(JsonNode policy) {
        return policy.propertyNames().stream()
                .filter(name -> !name.equals(TARGET))
                .toList();
    }

    /** The unknown members of the policy among these attributes; empty unless it also has a target to keep. */
    static List<String> extraMembers(Map<String, String> attributes) {
        JsonNode policy = policyIn(attributes);
        return policy.has(TARGET) ? unknownMembers(policy) : List.of();
    }

    /** Removes the {@link #extraMembers}. A policy without any keeps its text. */
    static Map<String, String> withoutExtraMembers(Map<String, String> attributes) {
        if (extraMembers(attributes).isEmpty()) {
            return attributes;
        }
        Map<String, String> trimmed = new LinkedHashMap<>(attributes);
        trimmed.put(
                REDRIVE_POLICY, Json.write(Map.of(TARGET, policyIn(attributes).path(TARGET))));
        return trimmed;
    }

    private static JsonNode policyIn(Map<String, String> attributes) {
        String text = attributes.get(REDRIVE_POLICY);
        try {
            return text == null ? MissingNode.getInstance() : Json.readTree(text);
        } catch (JacksonException _) {
            return MissingNode.getInstance(); // SubscriptionRules reports it
        }
    }
}
