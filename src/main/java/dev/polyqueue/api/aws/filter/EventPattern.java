package dev.polyqueue.api.aws.filter;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.NearMiss;
import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A compiled pattern (SNS contract section 6.1). Matching takes time linear in the document's size, and memory linear
 * in the pattern's. Thread-safe.
 */
public final class EventPattern {

    /** The most combinations of {@code $or} branches, as in EventBridge. */
    private static final int MAX_ALTERNATIVES = 1_000;

    private static final int MAX_EXPLAINED_ALTERNATIVES = 3;

    // Generous estimates of a compiled pattern's memory
    private static final int BYTES_PER_CHARACTER = 32;
    private static final int BYTES_PER_NAME = 1_000;

    private static final long MAX_CACHED_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private record Source(String text, Dialect dialect) {}

    /** All APIs share this cache, so that their patterns have one bound in total. */
    private static final LoadingCache<Source, EventPattern> COMPILED = Caffeine.newBuilder()
            .maximumWeight(MAX_CACHED_BYTES)
            .<Source, EventPattern>weigher((_, pattern) -> pattern.estimatedBytes)
            .executor(Runnable::run)
            .build(source -> new EventPattern(source.text(), source.dialect()));

    /** The measures of a pattern that is not compiled yet (SNS contract section 6.2). */
    public static final class Size {

        private final Clause pattern;

        private Size(Clause pattern) {
            this.pattern = pattern;
        }

        public boolean isNested() {
            return pattern.keys().anyMatch(key -> key.nesting() > 1);
        }

        /** The number of keys in the largest alternative. */
        public long keys() {
            return pattern.keyCount();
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

    private final JsonNode json;
    private final PathNode root = PathNode.root();
    private final Clause pattern;
    private final int estimatedBytes;

    private EventPattern(String text, Dialect dialect) {
        PatternParser parser = new PatternParser(dialect);
        this.json = dialect.read(text);
        this.pattern = parser.parse(json, root);
        this.estimatedBytes = text.length() * BYTES_PER_CHARACTER + parser.names() * BYTES_PER_NAME;
        dialect.checkSize(new Size(pattern));
        if (pattern.alternativeCount() > MAX_ALTERNATIVES) {
            throw InvalidPatternException.tooComplex();
        }
        alternatives()
                .forEach(number ->
                        keysOf(number).forEach(key -> key.alternatives().set(number)));
        pattern.keys().forEach(key -> key.path().addKey(key));
    }

    /**
     * Compiles a pattern, or finds it in the cache. Callers keep the text and not the result, which would escape the
     * cache's bound.
     *
     * @throws InvalidPatternException if the syntax is wrong, or the pattern is too complex for any API
     */
    public static EventPattern of(String text, Dialect dialect) {
        return COMPILED.get(new Source(text, dialect));
    }

    /** The pattern as it was written. It must not be changed. */
    public JsonNode json() {
        return json;
    }

    /** The names of the document's own members that the pattern looks at. */
    public Set<String> members() {
        return root.children().stream().map(PathNode::name).collect(Collectors.toSet());
    }

    /** @throws FilterDeadline.ExceededException if the time is up */
    public boolean matches(Element document, FilterDeadline deadline) {
        PathMatcher matcher = new PathMatcher(root);
        document.showTo(matcher, deadline);
        return matcher.failures() < pattern.alternativeCount();
    }

    /**
     * Says why a document does not match.
     *
     * @param isBody whether the document is a message's body, as opposed to its attributes
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public String explainMismatch(Element document, boolean isBody, FilterDeadline deadline) {
        Map<Key, Optional<String>> findings = new IdentityHashMap<>();
        return alternatives()
                .mapToObj(this::keysOf)
                .map(keys -> keys.stream()
                        .map(key -> findings.computeIfAbsent(
                                key, unexplained -> Mismatch.explain(unexplained, document, isBody, deadline)))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseGet(() -> "no single array item matches all of "
                                + keys.stream()
                                        .map(key -> NearMiss.quote(key.path()))
                                        .collect(Collectors.joining(", "))))
                .distinct()
                .limit(MAX_EXPLAINED_ALTERNATIVES)
                .collect(Collectors.joining("; "));
    }

    private IntStream alternatives() {
        return IntStream.range(0, (int) pattern.alternativeCount());
    }

    private Collection<Key> keysOf(int alternative) {
        Map<PathNode, Key> keys = new LinkedHashMap<>();
        pattern.collect(alternative, keys);
        return keys.values();
    }
}
