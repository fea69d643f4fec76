package dev.polyqueue.api.aws.sns.filter;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.sns.JsonAttribute;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.filter.Clause.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A compiled filter policy (contract section 6). Matching takes time linear in the size of the message. Thread-safe.
 */
public final class FilterPolicy {

    static final int MAX_COMPLEXITY = 150;

    private static final int MAX_BYTES = 256 * 1024;
    private static final int MAX_KEYS = 5;
    private static final int MAX_WILDCARD_POINTS = 100;
    private static final int MAX_EXPLAINED_ALTERNATIVES = 3;

    private final FilterPolicyScope scope;
    private final List<Alternative> alternatives;

    private FilterPolicy(FilterPolicyScope scope, List<Alternative> alternatives) {
        this.scope = scope;
        this.alternatives = alternatives;
    }

    /** @throws dev.polyqueue.api.aws.sns.InvalidAttributeException with the texts of contract section 6.2 */
    public static FilterPolicy parse(String text, FilterPolicyScope scope) {
        Clause policy = Clause.parse(document(text));
        if (scope == FilterPolicyScope.MESSAGE_ATTRIBUTES
                && policy.keys().anyMatch(key -> key.names().size() > 1)) {
            throw SnsError.invalidAttribute(
                    "Filter policy scope MessageAttributes does not support nested filter policy");
        }
        checkLimits(policy);
        policy.keys().forEach(key -> key.conditions().compile());
        return new FilterPolicy(
                scope,
                policy.alternatives().stream()
                        .map(keys -> new Alternative(keys.values()))
                        .toList());
    }

    /**
     * Parses the JSON of a policy without compiling it.
     *
     * @throws dev.polyqueue.api.aws.sns.InvalidAttributeException if it is too large or not JSON
     */
    public static JsonNode document(String text) {
        if (Limits.utf8Length(text) > MAX_BYTES) {
            throw invalid("Filter policy can not be larger than 256 KB");
        }
        return JsonAttribute.parse("FilterPolicy", text);
    }

    /** @throws FilterDeadline.ExceededException if the time is up */
    public boolean matches(FilterInput message, FilterDeadline deadline) {
        Optional<Element> document = message.document(scope);
        if (document.isPresent()) {
            for (Alternative alternative : alternatives) {
                if (alternative.matches(document.get(), deadline)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Says why a message does not match, such as {@code the attribute color is "red", but must match ["blue"]}. This is
     * slower than {@link #matches}, and meaningless for a message that matches.
     *
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public String explainMismatch(FilterInput message, FilterDeadline deadline) {
        boolean body = scope == FilterPolicyScope.MESSAGE_BODY;
        return message.document(scope)
                .map(document -> alternatives.stream()
                        .map(alternative -> alternative.explainMismatch(document, scope, deadline))
                        .distinct()
                        .limit(MAX_EXPLAINED_ALTERNATIVES)
                        .collect(Collectors.joining("; ")))
                .orElse(body ? "the message is not a JSON object" : "the message has no attributes");
    }

    private static void checkLimits(Clause policy) {
        if (policy.keyCount() > MAX_KEYS) {
            throw invalid("Filter policy can not have more than " + MAX_KEYS + " keys");
        }
        // a dot counts as nesting, and matching recurses once for each level
        if (policy.complexity() > MAX_COMPLEXITY
                || policy.keys().anyMatch(key -> key.steps().size() > MAX_COMPLEXITY)) {
            throw tooComplex();
        }
        if (policy.keys()
                        .map(Key::conditions)
                        .mapToLong(Conditions::wildcardPoints)
                        .sum()
                > MAX_WILDCARD_POINTS) {
            throw tooComplex();
        }
    }

    static RuntimeException tooComplex() {
        return invalid("Filter policy is too complex");
    }

    static RuntimeException invalid(String reason) {
        return SnsError.invalidAttribute("FilterPolicy: " + reason);
    }
}
