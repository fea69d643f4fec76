package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNames;
import dev.polyqueue.admin.testtools.history.TracedMessage;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects events by the parameters of a request. An event must meet all criteria. */
final class EventFilter {

    private static final String FIELD = "body.";
    private static final String ATTRIBUTE = "attribute.";

    /** Matches an empty path, and path syntax from other tools, such as {@code $.items[0]}. */
    private static final Pattern FOREIGN_PATH = Pattern.compile("^\\$?(\\.|$)|\\[[0-9*]+]");

    /**
     * A condition on the message, from one request parameter.
     *
     * @param actual returns the event's actual values for a failure message, the most informative first
     */
    private record Criterion(
            String name, String expected, Predicate<MessageEvent> test, Function<MessageEvent, List<String>> actual) {

        String difference(MessageEvent event) {
            if (name.equals("body") || name.equals("bodyContains")) {
                return "another body";
            }
            List<String> values = actual.apply(event);
            return values.isEmpty() ? "no " + name : name + "=" + FailureTexts.excerpt(values.get(0));
        }
    }

    private final SourceNames names;
    private final SourceFilter sources;
    private final Set<EventType> types = EnumSet.noneOf(EventType.class);
    private final List<Criterion> criteria = new ArrayList<>();

    /** Cached, because a message may have many events and its body is expensive to decode. */
    private final Map<TracedMessage, List<String>> differences = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Reads the criteria from a request's parameters.
     *
     * @param others the names of parameters that are not criteria
     * @throws InvalidRequestException if a parameter is unknown, or no event could meet the criteria
     */
    EventFilter(Map<String, String> parameters, Set<String> others, SourceNames names) {
        this.names = names;
        this.sources = SourceFilter.of(parameters);
        parameters.forEach((name, value) -> {
            if (name.equals("type")) {
                Stream.of(value.split(",", -1)).map(this::type).forEach(types::add);
            } else if (!others.contains(name) && !SourceFilter.PARAMETERS.contains(name)) {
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
                        () -> new InvalidRequestException(whose + " no events of type " + label + ". The types are "
                                + FailureTexts.list(
                                        possible.stream().map(EventType::label).toList())));
    }

    private Criterion criterion(String name, String expected) {
        Function<MessageEvent, List<String>> actual = values(name);
        boolean mayBeEmpty = name.equals("body") || name.startsWith(FIELD) || name.startsWith(ATTRIBUTE);
        if (expected.isEmpty() && !mayBeEmpty) {
            throw new InvalidRequestException(name + " must not be empty");
        }
        Predicate<MessageEvent> test;
        if (name.startsWith(FIELD)) {
            test = event -> Stream.ofNullable(event.message().body())
                    .anyMatch(body -> MessageBodies.hasField(body, name.substring(FIELD.length()), expected));
        } else if (name.equals("bodyContains")) {
            test = event -> actual.apply(event).stream().anyMatch(value -> value.contains(expected));
        } else {
            test = event -> actual.apply(event).contains(expected);
        }
        return new Criterion(name, expected, test, actual);
    }

    private Function<MessageEvent, List<String>> values(String name) {
        if (name.startsWith(FIELD)) {
            String path = name.substring(FIELD.length());
            if (FOREIGN_PATH.matcher(path).find()) {
                throw new InvalidRequestException(
                        "Write the path of a field like items.0.price, not like \"" + path + '"');
            }
            return event -> inBody(event, body -> MessageBodies.fields(body, path));
        }
        if (name.startsWith(ATTRIBUTE) && !name.equals(ATTRIBUTE)) {
            return event -> Stream.ofNullable(event.message().attributes().find(name.substring(ATTRIBUTE.length())))
                    .map(Attribute::textOrBase64)
                    .toList();
        }
        return switch (name) {
            case "messageId" ->
                event -> Stream.ofNullable(names.messageId(event)).toList();
            case "messageGroup" ->
                event -> Stream.ofNullable(event.message().messageGroup()).toList();
            case "body", "bodyContains" -> event -> inBody(event, MessageBodies::layers);
            default ->
                throw new InvalidRequestException("There is no parameter " + name + ". Events are selected by queue,"
                        + " consumerGroup, topic, subscription, region, type, messageId, messageGroup, body,"
                        + " bodyContains, body.<field> and attribute.<name>, and counted by atLeast or exactly");
        };
    }

    private static List<String> inBody(MessageEvent event, Function<byte[], List<String>> values) {
        byte[] body = event.message().body();
        return body == null ? List.of() : values.apply(body);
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

    boolean selectsSource(EventSource source) {
        return sources.selects(source, names);
    }

    boolean selectsType(MessageEvent event) {
        return types.isEmpty() || types.contains(event.type());
    }

    boolean selectsOnly(EventType type) {
        return types.equals(Set.of(type));
    }

    boolean selectsMessage(MessageEvent event) {
        return criteria.isEmpty() || differences(event).isEmpty();
    }

    /** Describes how the event's message differs from the criteria, such as "body.id=41" or "no attribute.color". */
    List<String> differences(MessageEvent event) {
        return differences.computeIfAbsent(
                event.message(),
                message -> criteria.stream()
                        .filter(criterion -> !criterion.test.test(event))
                        .map(criterion -> criterion.difference(event))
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
        return sources + (expected.isEmpty() ? "" : " with " + FailureTexts.list(expected));
    }
}
