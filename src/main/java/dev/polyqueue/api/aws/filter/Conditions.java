package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.platform.http.IpNetwork;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.event.ruler.JsonRuleCompiler;
import tools.jackson.databind.JsonNode;

/** The conditions of one key of a policy, of which one must hold (SNS contract sections 6.1, 6.2). */
final class Conditions {

    private static final String EXISTS = "exists";
    private static final String ANYTHING_BUT = "anything-but";
    private static final String CIDR = "cidr";
    private static final String IGNORE_CASE = "equals-ignore-case";
    private static final String WILDCARD = "wildcard";
    private static final int MAX_WILDCARDS = 3;
    private static final int MAX_NETWORK_LENGTH = 64;
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|[01]?[0-9]?[0-9])";

    /** Java would look up any other text in the DNS. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?:" + OCTET + "\\.){3}" + OCTET + "|[0-9a-fA-F]{0,4}:[0-9a-fA-F:]{1,38}");

    private final JsonNode array;
    private final boolean acceptsAbsence;
    private final Predicate<JsonScalar> accepts;

    /** @throws InvalidPatternException if a condition is malformed */
    Conditions(JsonNode array, Dialect dialect) {
        array.forEach(dialect::checkCondition);
        checkSyntax(array);
        this.array = array;
        this.acceptsAbsence = array.valueStream()
                .anyMatch(condition ->
                        condition.has(EXISTS) && !condition.path(EXISTS).booleanValue());
        this.accepts = anyOf(array.valueStream().toList(), dialect);
    }

    /** Keeps long strings from Event Ruler, which takes quadratic time to decide whether one is an IP address. */
    private static void checkSyntax(JsonNode array) {
        for (JsonNode condition : array) {
            JsonNode network = condition.path(CIDR);
            if (network.isString() && network.stringValue().length() > MAX_NETWORK_LENGTH) {
                throw malformedNetwork(network.stringValue());
            }
        }
        String problem = JsonRuleCompiler.check(array.valueStream()
                .map(condition -> condition.isString() ? "\"\"" : condition.toString())
                .collect(Collectors.joining(",", "{\"key\":[", "]}")));
        if (problem != null) {
            throw new InvalidPatternException(problem.replaceFirst("(?s)\n at \\[Source.*", ""));
        }
    }

    boolean accepts(JsonScalar value) {
        return accepts.test(value);
    }

    /** Whether the key matches if the document has no value for it. */
    boolean acceptsAbsence() {
        return acceptsAbsence;
    }

    /** Whether only a number can match. */
    boolean needsNumber() {
        return array.valueStream().allMatch(condition -> condition.isNumber() || condition.has("numeric"));
    }

    /** Whether the conditions are a list of strings. */
    boolean needsString() {
        return array.valueStream().allMatch(JsonNode::isString);
    }

    /** The {@link NearMiss} hint for a string that almost meets a condition; empty if it does not. */
    String nearMiss(String text) {
        return array.valueStream()
                .map(condition -> nearMiss(text, condition))
                .filter(hint -> !hint.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String nearMiss(String text, JsonNode condition) {
        if (condition.path("prefix").isString()) {
            return NearMiss.ofPrefix(text, condition.path("prefix").stringValue());
        }
        if (condition.path("suffix").isString()) {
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

    private static Predicate<JsonScalar> anyOf(List<JsonNode> conditions, Dialect dialect) {
        List<Predicate<JsonScalar>> tests = new ArrayList<>();
        Set<String> strings = new HashSet<>();
        Set<String> otherValues = new HashSet<>();
        for (JsonNode condition : conditions) {
            if (condition.isObject()) {
                tests.add(operator(condition, dialect));
            } else if (condition.isString()) {
                strings.add(condition.stringValue());
            } else {
                String text = condition.toString();
                otherValues.add(condition.isNumber() ? JsonScalar.ofNumber(text).canonical() : text);
            }
        }
        if (!strings.isEmpty()) {
            tests.add(forStrings(strings::contains));
        }
        if (!otherValues.isEmpty()) {
            tests.add(value -> !value.isString() && otherValues.contains(value.canonical()));
        }
        return any(tests);
    }

    private static Predicate<JsonScalar> any(List<Predicate<JsonScalar>> tests) {
        return value -> {
            for (Predicate<JsonScalar> test : tests) {
                if (test.test(value)) {
                    return true;
                }
            }
            return false;
        };
    }

    /** @param condition an object with one member, whose syntax is right */
    private static Predicate<JsonScalar> operator(JsonNode condition, Dialect dialect) {
        Map.Entry<String, JsonNode> operator = condition.properties().iterator().next();
        JsonNode operand = operator.getValue();
        return switch (operator.getKey()) {
            case EXISTS -> value -> operand.booleanValue() && (dialect.emptyValuesExist() || !value.isNullOrEmpty());
            case ANYTHING_BUT -> anyOf(oneOrMany(operand), dialect).negate();
            case "numeric" -> {
                DoublePredicate range = range(operand);
                yield value -> range.test(value.number());
            }
            // Within anything-but, the operand may be a list
            default ->
                any(oneOrMany(operand).stream()
                        .map(each -> forStrings(stringOperator(operator.getKey(), each)))
                        .toList());
        };
    }

    private static List<JsonNode> oneOrMany(JsonNode operand) {
        return operand.isArray() ? operand.valueStream().toList() : List.of(operand);
    }

    private static Predicate<JsonScalar> forStrings(Predicate<String> test) {
        return value -> value.isString() && test.test(value.text());
    }

    private static Predicate<String> stringOperator(String name, JsonNode operand) {
        boolean ignoresCase = operand.has(IGNORE_CASE);
        String text = (ignoresCase ? operand.path(IGNORE_CASE) : operand).stringValue();
        return switch (name) {
            case "exactly" -> text::equals;
            case IGNORE_CASE -> new AnyCase(text)::matches;
            case "prefix" -> ignoresCase ? new AnyCase(text)::isPrefixOf : value -> value.startsWith(text);
            case "suffix" -> ignoresCase ? new AnyCase(text)::isSuffixOf : value -> value.endsWith(text);
            case WILDCARD -> Wildcard.parse(text)::matches;
            case CIDR -> network(text);
            default -> throw new InvalidPatternException("Unrecognized match type " + name);
        };
    }

    /** @param terms one or two pairs of a comparison and a number. NaN fails every comparison */
    private static DoublePredicate range(JsonNode terms) {
        DoublePredicate range = _ -> true;
        for (int i = 0; i < terms.size(); i += 2) {
            double bound = JsonScalar.ofNumber(terms.path(i + 1).toString()).number();
            DoublePredicate comparison = switch (terms.path(i).stringValue()) {
                case "<" -> number -> number < bound;
                case "<=" -> number -> number <= bound;
                case ">" -> number -> number > bound;
                case ">=" -> number -> number >= bound;
                default -> number -> number == bound;
            };
            range = range.and(comparison);
        }
        return range;
    }

    private static Predicate<String> network(String cidr) {
        IpNetwork network;
        try {
            network = IpNetwork.parse(cidr);
        } catch (IllegalArgumentException _) {
            throw malformedNetwork(cidr);
        }
        return text -> ADDRESS.matcher(text).matches() && network.contains(text);
    }

    private static InvalidPatternException malformedNetwork(String cidr) {
        return new InvalidPatternException("Nonstandard IP address: " + NearMiss.quote(cidr));
    }
}
