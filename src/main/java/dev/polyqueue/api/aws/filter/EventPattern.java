package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A compiled pattern (SNS contract section 6.1). Matching takes time linear in the size of the document. Thread-safe.
 */
public final class EventPattern {

    /** The most names in a path, nested or dotted, because parsing and matching recurse once for each. */
    static final int MAX_DEPTH = 150;

    /** The most combinations of {@code $or} branches, as in EventBridge. */
    private static final int MAX_ALTERNATIVES = 1_000;

    private static final int MAX_EXPLAINED_ALTERNATIVES = 3;

    /** The measures of a pattern that is not compiled yet (SNS contract section 6.2). */
    public static final class Size {

        private final Clause pattern;

        private Size(Clause pattern) {
            this.pattern = pattern;
        }

        public boolean isNested() {
            return pattern.keys().anyMatch(key -> key.names().size() > 1);
        }

        /** The number of keys in the largest alternative. */
        public long keys() {
            return pattern.keyCount();
        }

        /** An upper bound on the nodes of the compiled pattern, in which each alternative has a tree of its own. */
        public long nodes() {
            long depth =
                    pattern.keys().mapToLong(key -> key.steps().size()).max().orElseThrow();
            return Math.min(Clause.MAX_MEASURE, pattern.alternativeCount() * pattern.keyCount()) * depth;
        }

        public long complexity() {
            return pattern.complexity();
        }

        /** @throws InvalidPatternException if a condition has too many wildcards */
        public long wildcardPoints() {
            return pattern.keys()
                    .map(Key::conditions)
                    .mapToLong(Conditions::wildcardPoints)
                    .sum();
        }
    }

    private final Clause pattern;
    private final List<Alternative> alternatives;

    private EventPattern(Clause pattern) {
        this.pattern = pattern;
        this.alternatives = pattern.alternatives().stream()
                .map(keys -> new Alternative(keys.values()))
                .toList();
    }

    /**
     * @param limits throws if the API refuses a pattern of this size. It runs before the costly part
     * @throws InvalidPatternException if the syntax is wrong, or the pattern is too complex for any API
     */
    public static EventPattern compile(JsonNode json, Consumer<Size> limits) {
        Clause pattern = Clause.parse(json);
        limits.accept(new Size(pattern));
        if (pattern.alternativeCount() > MAX_ALTERNATIVES
                || pattern.keys().anyMatch(key -> key.steps().size() > MAX_DEPTH)) {
            throw InvalidPatternException.tooComplex();
        }
        pattern.keys().forEach(key -> key.conditions().compile());
        return new EventPattern(pattern);
    }

    /** The names of the document's own members that the pattern looks at. */
    public Set<String> members() {
        return pattern.keys().map(key -> key.steps().get(0)).collect(Collectors.toSet());
    }

    /** @throws FilterDeadline.ExceededException if the time is up */
    public boolean matches(Element document, FilterDeadline deadline) {
        for (Alternative alternative : alternatives) {
            if (alternative.matches(document, deadline)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Says why a document does not match.
     *
     * @param isBody whether the document is a message's body, as opposed to its attributes
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public String explainMismatch(Element document, boolean isBody, FilterDeadline deadline) {
        return alternatives.stream()
                .map(alternative -> alternative.explainMismatch(document, isBody, deadline))
                .distinct()
                .limit(MAX_EXPLAINED_ALTERNATIVES)
                .collect(Collectors.joining("; "));
    }
}
