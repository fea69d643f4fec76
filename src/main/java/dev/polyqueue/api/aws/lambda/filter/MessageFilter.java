package dev.polyqueue.api.aws.lambda.filter;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.aws.filter.Element;
import dev.polyqueue.api.aws.filter.EventPattern;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import dev.polyqueue.api.aws.protocol.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The compiled {@code FilterCriteria} of a mapping (contract section 4). Thread-safe. */
public final class MessageFilter {

    private static final String BODY = "body";
    private static final int MAX_CACHED_PATTERNS = 2_000;

    /** About a megabyte. Without a limit, the combinations of {@code $or} in one pattern can fill any heap. */
    private static final int MAX_NODES = 5_000;

    /** @param body the pattern's member of that name, which decides whether JSON or other bodies can match */
    private record Filter(EventPattern pattern, JsonNode body) {

        boolean accepts(boolean jsonBody) {
            return jsonBody ? !body.isArray() : !body.isObject();
        }
    }

    /**
     * Compiled patterns by their text. The values are soft, and no mapping keeps one, because a pattern of a few
     * kilobytes can take many megabytes.
     */
    private static final LoadingCache<String, Filter> COMPILED = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED_PATTERNS)
            .softValues()
            .executor(Runnable::run)
            .build(MessageFilter::compile);

    private final List<String> patterns;
    private final List<String> otherKeys;

    private MessageFilter(List<String> patterns) {
        this.patterns = List.copyOf(patterns);
        this.otherKeys = patterns.stream()
                .map(COMPILED::get)
                .flatMap(filter -> filter.pattern().members().stream())
                .filter(name -> !name.equals(BODY))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * @param patterns JSON texts, whose number and length the caller has limited
     * @throws InvalidPatternException if one is not a valid pattern
     */
    public static MessageFilter compile(List<String> patterns) {
        return new MessageFilter(patterns);
    }

    private static Filter compile(String text) {
        try {
            JsonNode json = Json.readTree(text);
            return new Filter(EventPattern.compile(json, MessageFilter::checkSize), json.path(BODY));
        } catch (JacksonException e) {
            throw new InvalidPatternException("Filter is not valid JSON");
        }
    }

    private static void checkSize(EventPattern.Size size) {
        if (size.nodes() > MAX_NODES) {
            throw InvalidPatternException.tooComplex();
        }
    }

    /** Whether there are no patterns, so that every message passes. */
    public boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** The members of a record other than {@code body} that the patterns look at, in alphabetical order. */
    public List<String> otherKeys() {
        return otherKeys;
    }

    /**
     * Whether one of the patterns matches a message.
     *
     * @param record its record in the event, a JSON object
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public boolean matches(String record, String body, FilterDeadline deadline) {
        Optional<Element> json = Element.parseObject(body);
        Element plain = Element.parseObject(record).orElseThrow();
        Element document = json.map(parsed -> plain.with(BODY, parsed)).orElse(plain);
        return patterns.stream()
                .map(COMPILED::get)
                .anyMatch(filter ->
                        filter.accepts(json.isPresent()) && filter.pattern().matches(document, deadline));
    }
}
