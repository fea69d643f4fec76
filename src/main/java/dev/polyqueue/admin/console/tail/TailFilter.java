package dev.polyqueue.admin.console.tail;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.console.message.Comparison;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.TextSearch;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events and requests that the tail shows.
 *
 * @param searched the text to find in bodies; null if there is none
 * @param fields the paths of the JSON fields to show
 * @param withPartialSkips whether to show that subscriptions skipped a message that another one selected
 */
record TailFilter(
        Predicate<EventView> events,
        Predicate<RequestView> requests,
        @Nullable TextSearch searched,
        List<String> fields,
        boolean withPartialSkips) {

    private static final String FIELD = "body.";
    private static final String ATTRIBUTE = "attribute.";
    private static final Set<String> OTHER_PARAMETERS =
            Set.of("account", "after", "before", "run", "order", "limit", "field", "searchIn");
    private static final Set<String> PROBLEMS = Set.of(
            "dropped",
            "deadLettered",
            "expired",
            "lateDelete",
            "lateExtension",
            "invokeFailed",
            "pushFailed",
            "pushAbandoned",
            "confirmationFailed",
            "skipped");
    /** Events after which a message cannot be listed where it was. Published messages can never be listed. */
    private static final Set<String> DEPARTURES =
            Set.of("deleted", "deadLettered", "redriven", "expired", "purged", "dropped", "published");

    private static final Predicate<EventView> NO_EVENT = _ -> false;
    private static final Predicate<RequestView> NO_REQUEST = _ -> false;

    /** @throws InvalidRequestException if a parameter is unknown */
    static TailFilter of(Map<String, String> parameters) {
        TailFilter filter = new TailFilter(
                _ -> true,
                _ -> true,
                null,
                ConsoleMessageFilter.fields(parameters.getOrDefault("field", "")),
                !"problems".equals(parameters.get("show")));
        boolean onlyMessages = switch (parameters.getOrDefault("searchIn", "all")) {
            case "all" -> false;
            case "messages" -> true;
            default -> throw new InvalidRequestException("searchIn must be all or messages");
        };
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            if (!OTHER_PARAMETERS.contains(parameter.getKey())) {
                filter = filter.and(parameter.getKey(), parameter.getValue(), onlyMessages);
            }
        }
        return filter;
    }

    private TailFilter and(String name, String value, boolean onlyMessages) {
        if (Condition.isParameter(name)) {
            return meeting(Condition.parse(value));
        }
        if (name.startsWith(FIELD)) {
            String path = name.substring(FIELD.length());
            return onlyEvents(event -> MessageBodies.fields(body(event), path).contains(value))
                    .searching(TextSearch.exactly(value));
        }
        if (name.startsWith(ATTRIBUTE)) {
            return onlyEvents(event -> value.equals(attributes(event).get(name.substring(ATTRIBUTE.length()))));
        }
        return switch (name) {
            case "show" -> showing(value);
            case "search" -> containing(value.strip(), onlyMessages);
            case "queue" ->
                and(
                        event -> Arrays.asList(event.queue(), event.queueKey(), event.topic())
                                .contains(value),
                        request -> value.equals(request.queue()) || value.equals(request.topic()));
            case "api" ->
                and(event -> value.equalsIgnoreCase(event.api()), request -> value.equalsIgnoreCase(request.api()));
            case "type" -> onlyEvents(event -> value.equals(event.type()));
            case "region" -> onlyEvents(event -> value.equals(event.region()));
            case "consumerGroup" -> onlyEvents(event -> value.equals(event.consumerGroup()));
            case "group" -> onlyEvents(event -> value.equals(event.groupKey()));
            case "skippedBy" -> onlyEvents(_ -> true); // the scan derives these events
            case "messageGroup" -> onlyEvents(event -> value.equals(event.messageGroup()));
            default ->
                throw new InvalidRequestException("Unknown parameter " + name
                        + ". You can filter entries by where, show, search, queue, api, type, region,"
                        + " consumerGroup, group, skippedBy, messageGroup, body.<field> and attribute.<name>");
        };
    }

    private TailFilter meeting(Condition condition) {
        if (!condition.isOnContent()) {
            throw condition.refusal("In the tail, its name must be body.<field> or attribute.<name>");
        }
        Comparison comparison = new Comparison(condition);
        if (!comparison.isOnBody()) {
            return onlyEvents(event -> comparison.testText(attributes(event).get(comparison.attribute())));
        }
        TailFilter matching = onlyEvents(event -> comparison.testBody(body(event)));
        return condition.operator() == Operator.EQUAL
                ? matching.searching(TextSearch.exactly(condition.value()))
                : matching;
    }

    private TailFilter showing(String kind) {
        return switch (kind) {
            case "all" -> this;
            case "events" -> onlyEvents(_ -> true);
            case "departures" -> onlyEvents(event -> DEPARTURES.contains(event.type()));
            case "requests" -> and(NO_EVENT, _ -> true);
            case "problems" ->
                and(
                        event -> PROBLEMS.contains(event.type()),
                        request -> request.outcome() != Outcome.SUCCEEDED || request.fault() != null);
            default ->
                throw new InvalidRequestException(
                        "show must be all, events, departures, requests or problems, not " + kind);
        };
    }

    private TailFilter containing(String text, boolean onlyMessages) {
        TextSearch search = TextSearch.ignoringCase(text);
        String part = text.toLowerCase(Locale.ROOT);
        Predicate<@Nullable String> has =
                each -> each != null && each.toLowerCase(Locale.ROOT).contains(part);
        Predicate<EventView> inMessage = event -> text.equals(event.messageId()) || search.isIn(body(event));
        TailFilter found = onlyMessages
                ? onlyEvents(inMessage)
                : and(
                        inMessage.or(event -> has.test(event.reason())),
                        request -> Stream.of(
                                        request.action(), failure(request), request.errorMessage(), request.fault())
                                .anyMatch(has));
        return found.searching(search);
    }

    /** As the console shows it, such as "400 QueueDoesNotExist"; null unless the request has failed. */
    private static @Nullable String failure(RequestView request) {
        return request.outcome() == Outcome.FAILED
                ? request.status() + " " + Objects.toString(request.error(), "")
                : request.error();
    }

    private TailFilter and(Predicate<EventView> event, Predicate<RequestView> request) {
        return new TailFilter(
                hasEvents() && event != NO_EVENT ? events.and(event) : NO_EVENT,
                hasRequests() && request != NO_REQUEST ? requests.and(request) : NO_REQUEST,
                searched,
                fields,
                withPartialSkips);
    }

    /** Whether it can select any event. */
    boolean hasEvents() {
        return events != NO_EVENT;
    }

    /** Whether it can select any request. */
    boolean hasRequests() {
        return requests != NO_REQUEST;
    }

    private TailFilter onlyEvents(Predicate<EventView> event) {
        return and(event, NO_REQUEST);
    }

    private TailFilter searching(TextSearch search) {
        return new TailFilter(events, requests, search, fields, withPartialSkips);
    }

    /** The part of a body around the match; null if there is none. */
    @Nullable
    String excerpt(byte[] body) {
        return searched == null ? null : searched.excerpt(body);
    }

    private static byte[] body(EventView event) {
        return Objects.requireNonNullElse(event.body(), "").getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> attributes(EventView event) {
        return Objects.requireNonNullElse(event.attributes(), Map.of());
    }
}
