package dev.polyqueue.admin.console.message;

import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A search's parameters, with its typed conditions parsed.
 *
 * @param plain the other parameters, and the typed conditions that say the same as one, such as {@code state = visible}
 */
record SearchParameters(Map<String, String> plain, List<Comparison> comparisons, CauseFilter causes) {

    private static final String CAUSE = "cause";

    /** These say where and when to search, or how to show the results. */
    private static final Set<String> NO_CONDITIONS = Set.of(
            "api",
            "account",
            "region",
            "group",
            "except",
            "state",
            "outcome",
            "order",
            "field",
            "sentAfter",
            "sentBefore",
            "finishedAfter",
            "finishedBefore");

    private static final Pattern ON_CONTENT =
            Pattern.compile("api|account|region|group|search|bodyContains|(body|attribute)\\..*", Pattern.DOTALL);

    /** Each comparison parses every body again. */
    private static final int MAX_CONDITIONS = 30;

    /** @throws InvalidRequestException if a condition cannot be understood, or contradicts another */
    static SearchParameters of(Map<String, String> parameters) {
        Map<String, String> plain = new LinkedHashMap<>(parameters);
        plain.keySet().removeIf(Condition::isParameter);
        if (parameters.size() - plain.size() > MAX_CONDITIONS) {
            throw new InvalidRequestException("A search can have at most " + MAX_CONDITIONS + " conditions");
        }
        List<Comparison> comparisons = new ArrayList<>();
        List<Condition> causes = new ArrayList<>();
        Map<String, String> required = new HashMap<>(plain);
        String cause = plain.remove(CAUSE);
        if (cause != null && !cause.isEmpty()) {
            causes.add(new Condition(CAUSE, Operator.EQUAL, cause));
        }
        for (Condition condition : typed(parameters)) {
            if (condition.name().equals(CAUSE)) {
                causes.add(condition);
            } else if (condition.operator() != Operator.EQUAL) {
                comparisons.add(new Comparison(condition));
            } else if (condition.isOnContent()) {
                require(required, condition.name(), condition.value());
                comparisons.add(new Comparison(condition));
            } else {
                require(plain, condition.name(), condition.value());
            }
        }
        String event = "archived".equals(plain.get("state")) ? "finished" : "sent";
        Map.of("since", "After", "until", "Before").forEach((name, side) -> {
            String time = plain.remove(name);
            if (time != null && !time.isEmpty()) {
                require(plain, event + side, time);
            }
        });
        return new SearchParameters(plain, comparisons, CauseFilter.of(causes));
    }

    boolean hasConditionsWithValues() {
        List<String> values = Stream.concat(
                        plain.entrySet().stream()
                                .filter(each -> !NO_CONDITIONS.contains(each.getKey()))
                                .map(Map.Entry::getValue),
                        comparisons.stream().map(each -> each.condition().value()))
                .toList();
        return (!values.isEmpty() || !causes.isEmpty()) && values.stream().noneMatch(String::isBlank);
    }

    boolean isOnContentOnly() {
        return causes.isEmpty()
                && plain.keySet().stream().allMatch(ON_CONTENT.asMatchPredicate())
                && comparisons.stream().allMatch(each -> each.condition().isOnContent());
    }

    private static List<Condition> typed(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .filter(parameter -> Condition.isParameter(parameter.getKey()))
                .map(parameter -> Condition.parse(parameter.getValue()))
                .toList();
    }

    private static void require(Map<String, String> values, String name, String value) {
        String other = values.put(name, value);
        if (other != null && !other.equals(value)) {
            throw new InvalidRequestException(name + " cannot be both " + other + " and " + value);
        }
    }
}
