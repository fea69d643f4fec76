package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.StreamedResponse;
import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows what happened to messages, and waits for it. Never touches a message. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsConfiguration.PATH + "/events")
class EventsController {

    private static final Set<String> OPTIONS = Set.of("account", "after", "count", "wait", "none");
    private static final int MAX_CLOSEST = 5;

    /** How many events are compared to find those that come closest. */
    private static final int MAX_OTHERS = 1_000;

    private final History history;
    private final ApiNames apis;
    private final MessageLocator locator;
    private final Executor executor;

    EventsController(History history, ApiNames apis, MessageLocator locator, Executor testToolsExecutor) {
        this.history = history;
        this.apis = apis;
        this.locator = locator;
        this.executor = testToolsExecutor;
    }

    /**
     * The events, if they are as the request expects.
     *
     * @param cursor the value of {@code after} that selects later events only
     */
    record Events(
            @Schema(implementation = EventView[].class) Iterable<EventView> events, String cursor) {}

    /**
     * The events, if they are not as the request expects.
     *
     * @param events those that were selected
     * @param closest others that come closest
     */
    record Unexpected(
            String code,
            String message,
            int status,
            @Schema(implementation = EventView[].class) Iterable<EventView> events,
            @Schema(implementation = EventView[].class) Iterable<EventView> closest,
            String cursor) {}

    /**
     * Shows what happened to messages. Returns the selected events since the server's start. With {@code count} or
     * {@code wait} it responds as soon as there are as many as expected, past ones included. With {@code none} it
     * succeeds if there are none until the wait is over. A failed check says what came instead, and where the message
     * is now. With {@code Accept: text/event-stream}, it sends the events as they happen.
     *
     * <p>No request changes a message. The latest events are in memory, up to {@code POLYQUEUE_HISTORY_SIZE}.
     *
     * <p>Events can also be selected by a field of a JSON body, such as {@code body.customer.id=42}, and by a message
     * attribute, such as {@code attribute.color=red}.
     *
     * @param after cursor of an earlier response. Only later events count
     * @param count how many events are expected at least
     * @param none whether no event is expected
     * @param wait the longest time to wait, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     */
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ApiResponse(
            responseCode = "200",
            description = "The selected events",
            content = @Content(schema = @Schema(implementation = Events.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Fewer events than expected",
            content = @Content(schema = @Schema(implementation = Unexpected.class)))
    @ApiResponse(
            responseCode = "409",
            description = "There was an event although none was expected",
            content = @Content(schema = @Schema(implementation = Unexpected.class)))
    CompletableFuture<ResponseEntity<?>> findEvents(
            TestAccounts accounts,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(required = false) @Nullable Integer count,
            @RequestParam(defaultValue = "false") boolean none,
            @RequestParam(name = "wait", defaultValue = "0s") String wait) {
        if (count != null && (count < 1 || none)) {
            throw new InvalidRequest(
                    "count must be at least 1, and cannot be combined with none. To expect no events, use none=true");
        }
        EventFilter filter = EventFilter.of(parameters, OPTIONS, apis);
        Duration maxWait = Durations.wait(wait);
        Integer expected = count == null && !none && !maxWait.isZero() ? Integer.valueOf(1) : count;
        return new Expectation(new Wanted(accounts.names(), after, filter, expected, none, maxWait)).begin();
    }

    /** Sends the selected events as they happen, the past ones first. */
    @Hidden // described with findEvents, because OpenAPI has one operation for a path and method
    @GetMapping(produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    void stream(
            TestAccounts accounts,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(defaultValue = "0") long after,
            @RequestHeader(name = "Last-Event-ID", required = false) @Nullable Long lastId,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        EventFilter filter = EventFilter.of(parameters, Set.of("account", "after"), apis);
        response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
        response.setHeader("X-Accel-Buffering", "no"); // else nginx holds the events back
        EventStream events = new EventStream(
                history,
                accounts.names(),
                lastId == null ? after : lastId,
                filter,
                event -> EventView.of(event, apis),
                executor);
        StreamedResponse.begin(request, events, events::close);
    }

    /** Each view has a copy of the body, so it is created only when it is written. */
    private Iterable<EventView> views(List<MessageEvent> events) {
        List<MessageEvent> copy = List.copyOf(events);
        return () -> copy.stream().map(event -> EventView.of(event, apis)).iterator();
    }

    /** What a request expects. */
    private record Wanted(
            Set<String> accounts,
            long after,
            EventFilter filter,
            @Nullable Integer count,
            boolean none,
            Duration maxWait) {}

    /** A request that waits, and what has come so far. */
    private final class Expectation {

        private final Wanted wanted;
        private final EventFeed feed;
        private final List<MessageEvent> selected = new ArrayList<>();
        private final Deque<MessageEvent> others = new ArrayDeque<>();
        private long othersSeen;
        private final CompletableFuture<ResponseEntity<?>> response = new CompletableFuture<>();
        private long cursor;

        Expectation(Wanted wanted) {
            this.wanted = wanted;
            this.cursor = wanted.after;
            this.feed = new EventFeed(history, wanted.accounts, wanted.after, executor, this::add);
        }

        CompletableFuture<ResponseEntity<?>> begin() {
            return feed.startUntil(response, wanted.maxWait);
        }

        private synchronized void add(List<MessageEvent> events) {
            for (MessageEvent event : events) {
                cursor = event.number();
                if (wanted.filter.selects(event)) {
                    selected.add(event);
                    continue;
                }
                othersSeen++;
                others.add(event);
                if (others.size() > MAX_OTHERS) {
                    others.remove();
                }
            }
            boolean found = selected.size() >= (wanted.none ? 1 : Objects.requireNonNullElse(wanted.count, 0));
            if (found || feed.isOver()) {
                boolean expected = wanted.none ? !found && !isIncomplete() : found;
                response.complete(
                        expected
                                ? ResponseEntity.ok(new Events(views(selected), String.valueOf(cursor)))
                                : unexpected());
            }
        }

        private boolean isIncomplete() {
            return history.isIncomplete(wanted.after, wanted.accounts);
        }

        private ResponseEntity<?> unexpected() {
            List<MessageEvent> closest = wanted.none ? List.of() : closest();
            int status = wanted.none ? 409 : 408;
            String code = wanted.none ? "UnexpectedEvent" : "Timeout";
            return ResponseEntity.status(status)
                    .body(new Unexpected(
                            code,
                            explanation(closest),
                            status,
                            views(selected),
                            views(closest),
                            String.valueOf(cursor)));
        }

        private List<MessageEvent> closest() {
            return others.stream()
                    .sorted(Comparator.comparingInt((MessageEvent event) ->
                                    wanted.filter.differences(event).size())
                            .thenComparing(Comparator.comparingLong(MessageEvent::number)
                                    .reversed()))
                    .limit(MAX_CLOSEST)
                    .toList();
        }

        private String explanation(List<MessageEvent> closest) {
            StringBuilder text = new StringBuilder();
            if (isIncomplete()) {
                text.append("Some events are missing, because there was no memory for them. To keep more, raise"
                        + " POLYQUEUE_HISTORY_SIZE. ");
            }
            if (wanted.none && selected.isEmpty()) {
                return text.append("So it is not known whether there was one with ")
                        .append(wanted.filter)
                        .toString();
            }
            if (wanted.none) {
                text.append("Expected no event with ").append(wanted.filter).append(", but there was one.");
                selected.stream()
                        .limit(1)
                        .forEach(event -> text.append('\n').append(locator.describe(event.message())));
                return text.toString();
            }
            text.append("Expected ")
                    .append(wanted.count)
                    .append(" events with ")
                    .append(wanted.filter);
            text.append(" within ")
                    .append(wanted.maxWait.toMillis())
                    .append(" ms, but there were ")
                    .append(selected.size());
            text.append(". There were ").append(othersSeen).append(" other events");
            text.append(closest.isEmpty() ? "." : ", of which these come closest:");
            for (MessageEvent event : closest) {
                text.append("\n- ").append(event.type().label()).append(" in ").append(apis.queueName(event.queue()));
                text.append(": ").append(String.join(", ", wanted.filter.differences(event)));
                text.append(". ").append(locator.describe(event.message())).append('.');
            }
            return text.toString();
        }
    }
}
