package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.MessageEvent.Type;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which events a request is about. An event must meet all criteria. */
final class EventFilter {

    private static final String FIELD = "body.";
    private static final String ATTRIBUTE = "attribute.";

    /**
     * One parameter of the request.
     *
     * @param actual finds the value in an event, null if it has none
     * @param test whether a value is as expected
     */
    private record Criterion(
            String name, String expected, Function<MessageEvent, @Nullable String> actual, Predicate<String> test) {

        /** Expects exactly one value. */
        Criterion(String name, String expected, Function<MessageEvent, @Nullable String> actual) {
            this(name, expected, actual, expected::equals);
        }

        boolean isMetBy(MessageEvent event) {
            String value = actual.apply(event);
            return value != null && test.test(value);
        }

        String difference(MessageEvent event) {
            String value = actual.apply(event);
            return value == null ? "it has no " + name : name + " is " + shorten(value);
        }
    }

    private final List<Criterion> criteria;

    private EventFilter(List<Criterion> criteria) {
        this.criteria = criteria;
    }

    /**
     * Reads the criteria among the parameters of a request.
     *
     * @param others names of parameters that are no criteria
     */
    static EventFilter of(Map<String, String> parameters, Set<String> others, ApiNames apis) {
        return new EventFilter(parameters.entrySet().stream()
                .filter(parameter -> !others.contains(parameter.getKey()))
                .map(parameter -> criterion(parameter.getKey(), parameter.getValue(), apis))
                .toList());
    }

    private static Criterion criterion(String name, String value, ApiNames apis) {
        return switch (name) {
            case "type" -> {
                List<String> types = List.of(value.split(","));
                types.forEach(EventFilter::checkType);
                yield new Criterion(name, value, event -> event.type().label(), types::contains);
            }
            case "queue" -> new Criterion(name, value, event -> apis.queueName(event.queue()));
            case "messageId" ->
                new Criterion(
                        name,
                        value,
                        event -> apis.messageId(event.queue(), event.message().id()));
            case "messageGroup" ->
                new Criterion(name, value, event -> event.message().messageGroup());
            case "body" -> new Criterion(name, value, EventFilter::body);
            case "bodyContains" -> new Criterion(name, value, EventFilter::body, body -> body.contains(value));
            default -> {
                if (name.startsWith(FIELD)) {
                    yield new Criterion(name, value, event -> field(event, name.substring(FIELD.length())));
                }
                if (name.startsWith(ATTRIBUTE)) {
                    yield new Criterion(name, value, event -> attribute(event, name.substring(ATTRIBUTE.length())));
                }
                throw new InvalidRequest("There is no parameter " + name + ". Events are selected by queue, type, "
                        + "messageId, messageGroup, body, bodyContains, body.<field> and attribute.<name>");
            }
        };
    }

    private static void checkType(String label) {
        if (Arrays.stream(Type.values()).noneMatch(type -> type.label().equals(label))) {
            throw new InvalidRequest("There are no events of type " + label + ". The types are "
                    + Arrays.stream(Type.values()).map(Type::label).collect(Collectors.joining(", ")));
        }
    }

    boolean selects(MessageEvent event) {
        return criteria.stream().allMatch(criterion -> criterion.isMetBy(event));
    }

    /** What an event would need for this filter to select it. */
    List<String> differences(MessageEvent event) {
        return criteria.stream()
                .filter(criterion -> !criterion.isMetBy(event))
                .map(criterion -> criterion.difference(event))
                .toList();
    }

    /** Such as {@code queue=orders type=deleted}. */
    @Override
    public String toString() {
        return criteria.stream()
                .map(criterion -> criterion.name + "=" + criterion.expected)
                .collect(Collectors.joining(" "));
    }

    private static @Nullable String body(MessageEvent event) {
        byte[] body = event.message().body();
        return body == null ? null : new String(body, StandardCharsets.UTF_8);
    }

    private static @Nullable String attribute(MessageEvent event, String name) {
        Attribute attribute = event.message().attributes().find(name);
        return attribute == null ? null : attribute.textOrBase64();
    }

    private static @Nullable String field(MessageEvent event, String path) {
        byte[] body = event.message().body();
        return body == null ? null : JsonBody.field(body, path);
    }

    private static String shorten(String value) {
        return value.length() <= 100 ? value : value.substring(0, 100) + "...";
    }
}
