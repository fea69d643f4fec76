package dev.polyqueue.api.aws.lambda.filter;

import dev.polyqueue.api.aws.filter.Dialect;
import dev.polyqueue.api.aws.filter.Element;
import dev.polyqueue.api.aws.filter.EventPattern;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import dev.polyqueue.api.aws.protocol.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A mapping's {@code FilterCriteria} (contract section 4). Thread-safe. */
public final class MessageFilter {

    private static final String BODY = "body";

    /** Lambda's patterns are EventBridge's, so they have no rules of their own. */
    private static final Dialect EVENT_BRIDGE = MessageFilter::read;

    private final List<String> patterns;
    private final List<String> otherKeys;

    private MessageFilter(List<String> patterns, Set<String> otherKeys) {
        this.patterns = List.copyOf(patterns);
        this.otherKeys = List.copyOf(otherKeys);
    }

    /**
     * @param patterns JSON texts, whose number and length the caller has limited
     * @throws InvalidPatternException if one is malformed or too complex
     */
    public static MessageFilter compile(List<String> patterns) {
        Set<String> keys = new TreeSet<>();
        patterns.forEach(text -> keys.addAll(EventPattern.of(text, EVENT_BRIDGE).members()));
        keys.remove(BODY);
        return new MessageFilter(patterns, keys);
    }

    private static JsonNode read(String text) {
        try {
            return Json.readTree(text);
        } catch (JacksonException _) {
            throw new InvalidPatternException("Filter is not valid JSON");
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
        Optional<Element> json = Element.ofObject(body);
        Element content = json.orElseGet(() -> Element.ofString(body));
        Element document = otherKeys.isEmpty()
                ? Element.ofMembers(Map.of(BODY, content))
                : Element.replacing(record, BODY, content);
        for (String text : patterns) {
            deadline.check();
            EventPattern pattern = EventPattern.of(text, EVENT_BRIDGE);
            if (allowsFormat(pattern, json.isPresent()) && pattern.matches(document, deadline)) {
                return true;
            }
        }
        return false;
    }

    /** The pattern's {@code body} decides whether JSON or other bodies can match. */
    private static boolean allowsFormat(EventPattern pattern, boolean isJson) {
        JsonNode body = pattern.json().path(BODY);
        return isJson ? !body.isArray() : !body.isObject();
    }
}
