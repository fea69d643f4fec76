package dev.polyqueue.admin.testtools.check;

import static dev.polyqueue.admin.testtools.check.ContentMatcher.ATTRIBUTE;
import static dev.polyqueue.admin.testtools.check.ContentMatcher.FIELD;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.admin.testtools.history.TracedMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Selects events by the parameters of a request. An event must meet all criteria. */
final class EventFilter {

    private static final String RAW = "raw";

    /** Matches an empty path, and path syntax from other tools, such as {@code $.items[0]}. */
    private static final Pattern FOREIGN_PATH = Pattern.compile("^\\$?(\\.|$)|\\[[0-9*]+]");

    /**
     * A condition on the message, from one request parameter.
     *
     * @param expected the parameter's value, as failure messages show it
     * @param difference returns how the event's message fails the condition; empty if it meets it
     */
    private record Criterion(String name, String expected, Function<MessageEvent, Optional<Difference>> difference) {}

    private final SourceNameResolver names;
    private final SourceFilter sources;
    private final ContentMatcher content;
    private final Set<EventType> types = EnumSet.noneOf(EventType.class);
    private final List<Criterion> criteria = new ArrayList<>();

    /** Cached, because a message may have many events and its body is expensive to decode. */
    private final Map<TracedMessage, List<Difference>> differences = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Reads the criteria from a request's parameters.
     *
     * @param sources the queues or topics that the parameters name
     * @param others the names of parameters that are not criteria
     * @throws InvalidRequestException if a parameter is unknown, or no event could meet the criteria
     */
    EventFilter(Map<String, String> parameters, SourceFilter sources, Set<String> others, SourceNameResolver names) {
        this.names = names;
        this.sources = sources;
        this.content = new ContentMatcher(isRaw(parameters));
        parameters.forEach((name, value) -> {
            if (name.equals("type")) {
                Stream.of(value.split(",", -1)).map(this::type).forEach(types::add);
            } else if (!name.equals(RAW) && !others.contains(name) && !SourceFilter.PARAMETERS.contains(name)) {
                criteria.add(criterion(name, value));
            }
        });
    }

    private EventType type(String label) {
        List<EventType> possible = Stream.of(EventType.values())
                .filter(type ->
                        type.isOfTopic() && !sources.isAboutQueues() || type.isOfQueue() && !sources.isAboutTopics())
                .toList();
        String whose = sources.isAboutQueues() ? "Queues have" : sources.isAboutTopics() ? "Topics have" : "There are";
        return possible.stream()
                .filter(type -> type.label().equals(label))
                .findFirst()
                .orElseThrow(
                        () -> new InvalidRequestException(whose + " no events of type " + label + ". Valid types are "
                                + FailureTexts.list(
                                        possible.stream().map(EventType::label).toList())));
    }

    private static boolean isRaw(Map<String, String> parameters) {
        String raw = parameters.getOrDefault(RAW, "false");
        if (!raw.equals("true") && !raw.equals("false")) {
            throw new InvalidRequestException("raw must be true or false, not " + raw);
        }
        if (raw.equals("true") && parameters.keySet().stream().noneMatch(name -> name.startsWith("body"))) {
            throw new InvalidRequestException("raw has no effect without body, bodyContains or a body field");
        }
        return raw.equals("true");
    }

    private Criterion criterion(String name, String expected) {
        if (name.startsWith(FIELD)) {
            List<String> path = path(name.substring(FIELD.length()));
            JsonNode value = MessageBodies.literal(expected);
            return new Criterion(name, value.toString(), inBody(body -> content.field(body, path, value)));
        }
        if (name.startsWith(ATTRIBUTE) && !name.equals(ATTRIBUTE)) {
            JsonNode value = MessageBodies.literal(expected);
            return new Criterion(
                    name,
                    value.toString(),
                    event -> content.attribute(
                            event.message().attributes(),
                            Objects.requireNonNullElse(event.message().body(), new byte[0]),
                            name.substring(ATTRIBUTE.length()),
                            value));
        }
        Function<MessageEvent, Optional<Difference>> difference = switch (name) {
            case "messageId" -> event -> compareText(name, names.messageId(event), expected);
            case "messageGroup" -> event -> compareText(name, event.message().messageGroup(), expected);
            case "body" -> inBody(body -> content.body(body, expected));
            case "bodyContains" -> inBody(body -> content.bodyContains(body, expected));
            default ->
                throw new InvalidRequestException("Unknown parameter " + name
                        + ". You can filter events by queue, consumerGroup, topic, subscription, endpoint, region,"
                        + " type, messageId, messageGroup, body, bodyContains, body.<field>, raw and"
                        + " attribute.<name>, and count them with atLeast or exactly");
        };
        if (expected.isEmpty() && !name.equals("body")) {
            throw new InvalidRequestException(name + " must not be empty");
        }
        return new Criterion(name, expected, difference);
    }

    private static List<String> path(String text) {
        if (FOREIGN_PATH.matcher(text).find()) {
            throw new InvalidRequestException("Write a field path like items.0.price, not like \"" + text + '"');
        }
        return List.of(text.split("\\.", -1));
    }

    private static Optional<Difference> compareText(String name, @Nullable String actual, String expected) {
        return expected.equals(actual)
                ? Optional.empty()
                : Optional.of(
                        new Difference(actual == null ? "no " + name : name + "=" + FailureTexts.excerpt(actual)));
    }

    private static Function<MessageEvent, Optional<Difference>> inBody(
            Function<byte[], Optional<Difference>> difference) {
        return event -> {
            byte[] body = event.message().body();
            return body == null ? Optional.of(new Difference("an unknown body")) : difference.apply(body);
        };
    }

    SourceFilter sources() {
        return sources;
    }

    boolean selects(MessageEvent event) {
        return selectsType(event) && selectsSource(event.source()) && selectsMessage(event);
    }

    /** Removes the unselected subscriptions from a selected event. */
    MessageEvent narrow(MessageEvent event) {
        return sources.narrow(event, names);
    }

    /** See {@link SourceNameResolver#skip}. */
    Optional<MessageEvent> skip(MessageEvent sent, Predicate<ConsumerGroup> wanted) {
        return names.skip(sent, wanted);
    }

    boolean selectsSource(EventSource source) {
        return sources.selects(source, names);
    }

    boolean selectsType(MessageEvent event) {
        return types.isEmpty() || types.contains(event.type());
    }

    /** Whether it counts a type of event that a message has if it passes the filters and is processed. */
    boolean selectsDeliveries() {
        return types.isEmpty()
                || Stream.of(EventType.PUSHED, EventType.SENT, EventType.RECEIVED, EventType.DELETED)
                        .anyMatch(types::contains);
    }

    boolean namesType(EventType type) {
        return types.contains(type);
    }

    boolean selectsOnly(EventType type) {
        return types.equals(Set.of(type));
    }

    boolean selectsMessage(MessageEvent event) {
        return criteria.isEmpty() || compare(event).isEmpty();
    }

    /** Whether the event would be selected if its message had the same values in the expected types and wrappers. */
    boolean missesOnlyInForm(MessageEvent event) {
        return selectsType(event)
                && selectsSource(event.source())
                && !selectsMessage(event)
                && compare(event).stream().allMatch(Difference::isOnlyInForm);
    }

    /** Whether the event has the right type and source, and its message misses a criterion in a suspicious way. */
    boolean isNearMiss(MessageEvent event) {
        return !criteria.isEmpty()
                && selectsType(event)
                && selectsSource(event.source())
                && compare(event).stream().anyMatch(Difference::isNearMiss);
    }

    /** Describes how the event's message differs from the criteria, such as "body.id=41" or "no attribute.color". */
    List<String> differences(MessageEvent event) {
        return compare(event).stream().map(Difference::text).toList();
    }

    private List<Difference> compare(MessageEvent logged) {
        MessageEvent event = logged.asDelivered();
        return differences.computeIfAbsent(
                event.message(),
                _ -> criteria.stream()
                        .flatMap(criterion -> criterion.difference.apply(event).stream())
                        .distinct()
                        .toList());
    }

    /** Names the selected events, such as "event" or "sent event". */
    String noun() {
        return (types.stream().map(EventType::label).collect(Collectors.joining(" or ")) + " event").strip();
    }

    /** Describes the criteria, such as " in orders with body.id=42"; empty if it selects only by type. */
    String criteria() {
        List<String> expected = criteria.stream()
                .map(criterion -> criterion.name + "=" + FailureTexts.excerpt(criterion.expected))
                .toList();
        return sources
                + (expected.isEmpty() ? "" : " with " + FailureTexts.list(expected))
                + (content.isRaw() ? " (raw)" : "");
    }
}
