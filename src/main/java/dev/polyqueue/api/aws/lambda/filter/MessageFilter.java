package dev.polyqueue.api.aws.lambda.filter;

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

    /** @param body the pattern's member of that name, which decides whether JSON or other bodies can match */
    private record Filter(EventPattern pattern, JsonNode body) {

        boolean accepts(boolean jsonBody) {
            return jsonBody ? !body.isArray() : !body.isObject();
        }
    }

    private final List<Filter> filters;
    private final List<String> otherKeys;

    private MessageFilter(List<Filter> filters) {
        this.filters = filters;
        this.otherKeys = filters.stream()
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
        return new MessageFilter(patterns.stream().map(MessageFilter::compile).toList());
    }

    private static Filter compile(String text) {
        try {
            JsonNode json = Json.readTree(text);
            return new Filter(EventPattern.compile(json, anySize -> {}), json.path(BODY));
        } catch (JacksonException e) {
            throw new InvalidPatternException("Filter is not valid JSON");
        }
    }

    /** Whether there are no patterns, so that every message passes. */
    public boolean isEmpty() {
        return filters.isEmpty();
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
        return filters.stream()
                .anyMatch(filter ->
                        filter.accepts(json.isPresent()) && filter.pattern().matches(document, deadline));
    }
}
