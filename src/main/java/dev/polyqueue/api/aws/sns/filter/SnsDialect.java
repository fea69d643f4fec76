package dev.polyqueue.api.aws.sns.filter;

import dev.polyqueue.api.aws.filter.Dialect;
import dev.polyqueue.api.aws.filter.EventPattern;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import dev.polyqueue.api.aws.sns.SnsError;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The rules that SNS adds to EventBridge's patterns (contract section 6). */
record SnsDialect(FilterPolicyScope scope) implements Dialect {

    private static final int MAX_COMPLEXITY = 150;
    private static final int MAX_KEYS = 5;
    private static final int MAX_WILDCARD_POINTS = 100;
    private static final Set<String> STRING_OPERATORS = Set.of("prefix", "suffix", "wildcard");

    @Override
    public JsonNode read(String text) {
        return FilterPolicy.document(text);
    }

    /** Refuses the operators that SNS lacks (contract section 6.3). */
    @Override
    public void checkCondition(JsonNode condition) {
        if (condition.has("exactly")) {
            throw new InvalidPatternException("Unrecognized match type exactly");
        }
        requireStrings(condition);
        JsonNode negated = condition.path("anything-but");
        if (negated.has("equals-ignore-case")) {
            throw new InvalidPatternException("Unsupported anything-but pattern: equals-ignore-case");
        }
        requireStrings(negated);
    }

    private static void requireStrings(JsonNode condition) {
        for (Map.Entry<String, JsonNode> operator : condition.properties()) {
            if (STRING_OPERATORS.contains(operator.getKey())
                    && !operator.getValue().isString()) {
                throw new InvalidPatternException(operator.getKey() + " match pattern must be a string");
            }
        }
    }

    @Override
    public void checkSize(EventPattern.Size size) {
        if (scope == FilterPolicyScope.MESSAGE_ATTRIBUTES && size.isNested()) {
            throw SnsError.invalidAttribute(
                    "Filter policy scope MessageAttributes does not support nested filter policy");
        }
        if (size.keys() > MAX_KEYS) {
            throw new InvalidPatternException("Filter policy can not have more than " + MAX_KEYS + " keys");
        }
        if (size.complexity() > MAX_COMPLEXITY || size.wildcardPoints() > MAX_WILDCARD_POINTS) {
            throw InvalidPatternException.tooComplex();
        }
    }

    @Override
    public boolean emptyValuesExist() {
        return false;
    }
}
