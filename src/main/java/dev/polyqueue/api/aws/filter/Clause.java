package dev.polyqueue.api.aws.filter;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A part of a policy as it was written, with the measures that the limits apply to (SNS contract section 6.2). */
sealed interface Clause {

    /** Far above every limit, and small enough for the product of two measures not to overflow. */
    long MAX_MEASURE = Integer.MAX_VALUE;

    /** The number of keys in the largest alternative. */
    long keyCount();

    long complexity();

    /** The number of {@link #alternatives()}, which may be too many to list. */
    long alternativeCount();

    Stream<Key> keys();

    /** The alternative ways to match, each a map from path to key. */
    List<Map<String, Key>> alternatives();

    /** @throws InvalidPatternException if the syntax is wrong */
    static Clause parse(JsonNode policy) {
        if (!policy.isObject()) {
            throw new InvalidPatternException("Filter is not an object");
        }
        return parse(policy, List.of(), 1);
    }

    /**
     * @param level the object's nesting depth
     */
    private static Clause parse(JsonNode object, List<String> parents, int level) {
        if (level > EventPattern.MAX_DEPTH) {
            throw InvalidPatternException.tooComplex();
        }
        if (object.isEmpty()) {
            throw new InvalidPatternException("Empty objects are not allowed");
        }
        List<Clause> clauses = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            JsonNode value = member.getValue();
            List<String> names = new ArrayList<>(parents);
            names.add(member.getKey());
            if (AnyOf.isOperator(member.getKey(), value)) {
                clauses.add(new AnyOf(value.valueStream()
                        .map(branch -> parse(branch, parents, level + 1))
                        .toList()));
            } else if (value.isObject()) {
                clauses.add(parse(value, names, level + 1));
            } else if (value.isArray()) {
                clauses.add(new Key(names, new Conditions(value)));
            } else {
                throw new InvalidPatternException("\"" + member.getKey() + "\" must be an object or an array");
            }
        }
        return new AllOf(clauses);
    }

    private static long bounded(Stream<Long> measures, LongBinaryOperator operator) {
        return measures.reduce((a, b) -> Math.min(MAX_MEASURE, operator.applyAsLong(a, b)))
                .orElseThrow();
    }

    /** @param names the member names that lead to the conditions, from the top; they may contain dots */
    record Key(List<String> names, Conditions conditions) implements Clause {

        String path() {
            return String.join(".", names);
        }

        /** The path, split at its dots. */
        List<String> steps() {
            return List.of(path().split("\\.", -1));
        }

        @Override
        public long keyCount() {
            return 1;
        }

        @Override
        public long complexity() {
            return (long) conditions.size() * names.size();
        }

        @Override
        public long alternativeCount() {
            return 1;
        }

        @Override
        public Stream<Key> keys() {
            return Stream.of(this);
        }

        @Override
        public List<Map<String, Key>> alternatives() {
            return List.of(Map.of(path(), this));
        }
    }

    /** The members of an object. */
    record AllOf(List<Clause> clauses) implements Clause {

        @Override
        public long keyCount() {
            return bounded(clauses.stream().map(Clause::keyCount), Long::sum);
        }

        @Override
        public long complexity() {
            return bounded(clauses.stream().map(Clause::complexity), (a, b) -> a * b);
        }

        @Override
        public long alternativeCount() {
            return bounded(clauses.stream().map(Clause::alternativeCount), (a, b) -> a * b);
        }

        @Override
        public Stream<Key> keys() {
            return clauses.stream().flatMap(Clause::keys);
        }

        /** If a key occurs twice, the last one wins, as in Event Ruler. */
        @Override
        public List<Map<String, Key>> alternatives() {
            List<Map<String, Key>> combinations = List.of(Map.of());
            for (Clause clause : clauses) {
                List<Map<String, Key>> extended = new ArrayList<>();
                for (Map<String, Key> addition : clause.alternatives()) {
                    for (Map<String, Key> combination : combinations) {
                        Map<String, Key> both = new LinkedHashMap<>(combination);
                        both.putAll(addition);
                        extended.add(both);
                    }
                }
                combinations = extended;
            }
            return combinations;
        }
    }

    /** The branches of {@code $or}. */
    record AnyOf(List<Clause> branches) implements Clause {

        private static final Set<String> OPERATORS = Set.of(
                "anything-but", "cidr", "equals-ignore-case", "exists", "numeric", "prefix", "suffix", "wildcard");

        static boolean isOperator(String name, JsonNode value) {
            return name.equals("$or")
                    && value.isArray()
                    && value.size() >= 2
                    && value.valueStream()
                            .allMatch(branch ->
                                    branch.isObject() && OPERATORS.stream().noneMatch(branch::has));
        }

        @Override
        public long keyCount() {
            return bounded(branches.stream().map(Clause::keyCount), Math::max);
        }

        @Override
        public long complexity() {
            return bounded(branches.stream().map(Clause::complexity), Long::sum);
        }

        @Override
        public long alternativeCount() {
            return bounded(branches.stream().map(Clause::alternativeCount), Long::sum);
        }

        @Override
        public Stream<Key> keys() {
            return branches.stream().flatMap(Clause::keys);
        }

        @Override
        public List<Map<String, Key>> alternatives() {
            return branches.stream()
                    .flatMap(branch -> branch.alternatives().stream())
                    .toList();
        }
    }
}
