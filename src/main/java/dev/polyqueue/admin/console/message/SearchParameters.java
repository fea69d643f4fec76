package dev.polyqueue.admin.console.message;

import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A search's parameters, with its typed conditions parsed.
 *
 * @param plain the other parameters, and the typed conditions that say the same as one, such as {@code state = visible}
 */
record SearchParameters(Map<String, String> plain, List<Comparison> comparisons, CauseFilter causes) {

    private static final String CAUSE = "cause";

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
