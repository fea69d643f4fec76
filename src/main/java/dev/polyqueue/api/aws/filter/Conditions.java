package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.NearMiss;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.util.function.SingletonSupplier;
import software.amazon.event.ruler.JsonRuleCompiler;
import software.amazon.event.ruler.Machine;
import tools.jackson.databind.JsonNode;

/** The conditions of one key of a policy, of which one must hold (SNS contract sections 6.1, 6.2). */
final class Conditions {

    private static final String EXISTS = "exists";
    private static final String ANYTHING_BUT = "anything-but";
    private static final String WILDCARD = "wildcard";
    private static final int MAX_WILDCARDS = 3;
    private static final int MAX_COMPARED_VALUES = 10;

    /** The name of the only field in the rules and events that Event Ruler gets. */
    private static final String FIELD = "v";

    private final JsonNode array;
    private final boolean acceptsAbsence;

    /** The compiled matcher. It can be large, so it is built only after the limits have been checked. */
    private final SingletonSupplier<Predicate<String>> accepts;

    /** @throws InvalidPatternException if a condition is malformed */
    Conditions(JsonNode array) {
        array.forEach(Conditions::refuseEventBridgeOperators);
        String problem = JsonRuleCompiler.check(rule(array.toString()));
        if (problem != null) {
            throw new InvalidPatternException(problem.replaceFirst("(?s)\n at \\[Source.*", ""));
        }
        this.array = array;
        this.acceptsAbsence = array.valueStream()
                .anyMatch(condition ->
                        condition.has(EXISTS) && !condition.path(EXISTS).booleanValue());
        this.accepts = SingletonSupplier.of(() -> anyOf(array.valueStream().toList()));
    }

    /** Builds the matchers now, so that no publish waits for them or finds that they cannot be built. */
    void compile() {
        accepts.obtain();
    }

    /** @param values as in {@link Element#values()} */
    Match match(Set<String> values, FilterDeadline deadline) {
        if (values.isEmpty()) {
            return acceptsAbsence ? Match.BY_ABSENCE : Match.NONE;
        }
        Predicate<String> test = accepts.obtain();
        for (String value : values) {
            deadline.check();
            if (test.test(value)) {
                return Match.BY_VALUE;
            }
        }
        return Match.NONE;
    }

    /** Whether only a number can match. */
    boolean needsNumber() {
        return array.valueStream().allMatch(condition -> condition.isNumber() || condition.has("numeric"));
    }

    /** Whether the conditions are a list of strings. */
    boolean needsString() {
        return array.valueStream().allMatch(JsonNode::isString);
    }

    /** The {@link NearMiss} hint for the first of a few strings that almost meets a condition; empty if none does. */
    String nearMiss(Set<String> values) {
        return values.stream()
                .filter(value -> value.startsWith("\""))
                .limit(MAX_COMPARED_VALUES)
                .map(value -> value.substring(1, value.length() - 1))
                .flatMap(text -> array.valueStream().map(condition -> nearMiss(text, condition)))
                .filter(hint -> !hint.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String nearMiss(String text, JsonNode condition) {
        if (condition.has("prefix")) {
            return NearMiss.ofPrefix(text, condition.path("prefix").stringValue());
        }
        if (condition.has("suffix")) {
            return NearMiss.ofSuffix(text, condition.path("suffix").stringValue());
        }
        return condition.isString() ? NearMiss.ofValue(text, condition.stringValue()) : "";
    }

    int size() {
        return array.size();
    }

    /** @throws InvalidPatternException if a pattern has too many wildcards */
    long wildcardPoints() {
        long points = 0;
        int patterns = 0;
        for (JsonNode condition : array) {
            JsonNode pattern = condition.has(ANYTHING_BUT)
                    ? condition.path(ANYTHING_BUT).path(WILDCARD)
                    : condition.path(WILDCARD);
            if (pattern.isString()) {
                int wildcards = Wildcard.parse(pattern.stringValue()).wildcards();
                if (wildcards > MAX_WILDCARDS) {
                    throw new InvalidPatternException(
                            "A wildcard pattern can not have more than " + MAX_WILDCARDS + " wildcards");
                }
                points += wildcards <= 1 || condition.has(ANYTHING_BUT) ? Math.min(wildcards, 1) : 3L * wildcards;
                patterns++;
            }
        }
        return points * patterns;
    }

    /** The conditions in JSON. */
    @Override
    public String toString() {
        return array.toString();
    }

    /** Gives each operator its own Event Ruler machine, because operators interfere with each other in a shared one. */
    private static Predicate<String> anyOf(List<JsonNode> conditions) {
        List<Predicate<String>> tests = new ArrayList<>();
        Set<String> strings = new HashSet<>();
        List<JsonNode> otherValues = new ArrayList<>();
        for (JsonNode condition : conditions) {
            if (condition.isObject()) {
                tests.add(operator(condition));
            } else if (condition.isString()) {
                strings.add('"' + condition.stringValue() + '"');
            } else {
                otherValues.add(condition);
            }
        }
        if (!strings.isEmpty()) {
            tests.add(strings::contains); // a machine needs far more time and memory than a set
        }
        if (!otherValues.isEmpty()) {
            tests.add(machine(otherValues));
        }
        return tests.stream().reduce(Predicate::or).orElseThrow();
    }

    private static Predicate<String> operator(JsonNode condition) {
        Map.Entry<String, JsonNode> operator = condition.properties().iterator().next();
        JsonNode operand = operator.getValue();
        return switch (operator.getKey()) {
            case EXISTS -> value -> operand.booleanValue() && !value.equals("null") && !value.equals("\"\"");
            // Event Ruler's own anything-but takes quadratic time in the length of the list
            case ANYTHING_BUT ->
                anyOf(operand.isArray() ? operand.valueStream().toList() : List.of(operand))
                        .negate();
            case WILDCARD -> {
                Wildcard pattern = Wildcard.parse(operand.stringValue());
                yield forStrings(value -> pattern.matches(value.substring(1, value.length() - 1)));
            }
            case "numeric" -> machine(List.of(condition));
            default -> forStrings(machine(List.of(condition)));
        };
    }

    /** Applies a test to strings only, because Event Ruler mistakes some numbers for IP addresses. */
    private static Predicate<String> forStrings(Predicate<String> test) {
        return value -> value.startsWith("\"") && test.test(value);
    }

    private static Predicate<String> machine(List<JsonNode> conditions) {
        Machine machine = Machine.builder().build();
        try {
            machine.addRule(FIELD, rule(conditions.toString()));
        } catch (IOException | RuntimeException e) {
            throw new InvalidPatternException(String.valueOf(e.getMessage()));
        }
        return value -> !machine.rulesForEvent(new String[] {FIELD, value}).isEmpty();
    }

    private static String rule(String conditions) {
        return "{\"" + FIELD + "\":" + conditions + "}";
    }

    /** Refuses the operators that Event Ruler supports for EventBridge but SNS lacks (SNS contract section 6.3). */
    private static void refuseEventBridgeOperators(JsonNode condition) {
        if (condition.has("exactly")) {
            throw new InvalidPatternException("Unrecognized match type exactly");
        }
        requireStrings(condition);
        JsonNode negated = condition.path(ANYTHING_BUT);
        if (negated.has("equals-ignore-case")) {
            throw new InvalidPatternException("Unsupported anything-but pattern: equals-ignore-case");
        }
        requireStrings(negated);
    }

    private static void requireStrings(JsonNode condition) {
        for (Map.Entry<String, JsonNode> operator : condition.properties()) {
            if (Set.of("prefix", "suffix", WILDCARD).contains(operator.getKey())
                    && !operator.getValue().isString()) {
                throw new InvalidPatternException(operator.getKey() + " match pattern must be a string");
            }
        }
    }
}
