package dev.polyqueue.bench;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** A suite at one size on one contender. A scenario that fails drops out, and none of its times count. */
final class Phase {

    private record Scenario(int index, Runnable requests, Map<String, List<Double>> millis) {}

    private final Suite suite;
    private final int size;
    private final Caller caller;
    private final OperationsReport report;
    private final List<Scenario> scenarios = new ArrayList<>();

    /**
     * Fills the server.
     *
     * @param chosen selects scenarios by their index
     */
    Phase(Suite suite, int size, Caller caller, IntPredicate chosen, OperationsReport report) {
        this.suite = suite;
        this.size = size;
        this.caller = caller;
        this.report = report;
        succeeds(() -> {
            List<Runnable> all = caller.fill(suite, size);
            for (int i = 0; i < all.size(); i++) {
                if (chosen.test(i)) {
                    scenarios.add(new Scenario(i, all.get(i), new LinkedHashMap<>()));
                }
            }
        });
    }

    String contender() {
        return caller.name();
    }

    /** Runs every scenario once, and again until either limit is reached. */
    void run(int maxRounds, Duration maxDuration) {
        Instant deadline = Instant.now().plus(maxDuration);
        int rounds = 0;
        do {
            scenarios.removeIf(scenario -> !succeeds(() -> caller.run(scenario.requests, scenario.millis)));
        } while (++rounds < maxRounds && Instant.now().isBefore(deadline));
    }

    /** The indexes of the scenarios that have timed a matching row. */
    Set<Integer> scenariosMatching(Pattern rows) {
        return scenarios.stream()
                .filter(scenario ->
                        scenario.millis.keySet().stream().map(this::row).anyMatch(rows.asPredicate()))
                .map(Scenario::index)
                .collect(toSet());
    }

    void report() {
        scenarios.forEach(scenario -> scenario.millis.forEach(
                (operation, millis) -> report.add(row(operation), suite, size, caller.name(), millis)));
    }

    private String row(String operation) {
        return suite.name() + ": " + operation;
    }

    private boolean succeeds(Runnable requests) {
        try {
            requests.run();
            return true;
        } catch (RuntimeException e) {
            report.addFailure(caller.name(), row(caller.operation()), size, String.valueOf(e.getMessage()));
            return false;
        }
    }
}
