package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.Problem;
import dev.polyqueue.platform.http.StreamedResponse;
import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows what happened to messages, and waits for it. Never changes a message. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/events")
class EventsController {

    private static final Set<String> CHECK_PARAMETERS = Stream.concat(
                    ExpectedCount.PARAMETERS.stream(), Stream.of("allowNearMiss"))
            .collect(Collectors.toUnmodifiableSet());

    private final History history;
    private final EventChecker checker;
    private final SourceFinder finder;
    private final SourceNameResolver names;
    private final IdleWarningTracker idleWarnings;
    private final DeadLetterVerifier deadLetters;
    private final WorkerPool pool;
    private final DatabaseBulkhead database;

    EventsController(
            History history,
            EventChecker checker,
            SourceFinder finder,
            SourceNameResolver names,
            IdleWarningTracker idleWarnings,
            DeadLetterVerifier deadLetters,
            WorkerPool testToolsPool,
            DatabaseBulkhead database) {
        this.history = history;
        this.checker = checker;
        this.finder = finder;
        this.names = names;
        this.idleWarnings = idleWarnings;
        this.deadLetters = deadLetters;
        this.pool = testToolsPool;
        this.database = database;
    }

    /**
     * The selected events.
     *
     * @param cursor the value of {@code after} that selects only later events
     */
    record Events(List<EventView> events, String cursor) {} // for the OpenAPI document; EventList writes the JSON

    /**
     * Shows what happened to messages. Returns the matching events since the account's last reset. With
     * {@code atLeast}, the server responds as soon as there are that many, including past events. With
     * {@code exactly}, it then waits until the account is quiet (see {@code settle} and {@code allowPending}) and
     * counts again. A failed check reports what happened instead, and where the messages are now. The request fails if
     * it names an unknown queue, consumer group, topic or subscription, even if it only lists or streams events. To
     * stream events as they happen, send {@code Accept: text/event-stream}.
     *
     * <p>This request never changes a message. The latest events are kept in memory, up to
     * {@code POLYQUEUE_HISTORY_SIZE}.
     *
     * <p>You can also select events by a field in a JSON body, such as {@code body.customer.id=42}, or by a message
     * attribute, such as {@code attribute.color=red}. The value is parsed as a JSON literal if possible, and is
     * otherwise a string. Types must match: {@code 42} is a number and {@code "42"} is a string. Unless {@code raw} is
     * set, matching also looks inside Base64 and inside SNS, MNS, CloudEvents and Celery envelopes. It never looks
     * inside a JSON string.
     *
     * @param after the cursor from an earlier response. Only later events count, regardless of resets
     * @param atLeast the minimum number of events; 1 if only {@code wait} is given
     * @param exactly the exact number of events; 0 for none
     * @param wait how long to wait for the expected count, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     * @param settle how long {@code exactly} waits for unfinished messages. The timer restarts whenever a message is
     *     received or finished, but extends the check by at most another {@code wait}
     * @param allowPending lets {@code exactly} pass even if messages are unfinished. A message is unfinished if it was
     *     received and not deleted, is waiting for a push or a retry, or is visible or delayed in a queue or consumer
     *     group that has been polled or has a trigger. Also lets {@code exactly=0} pass if no client in the account
     *     has polled for messages by the end of {@code wait}, as when you test a producer, or if a function
     *     that could cause the event has not run
     * @param allowNearMiss lets {@code exactly=0} pass even if a message only just misses the criteria: it has a
     *     similar name, such as {@code order_id} for {@code orderId}, a value of another type, or one that differs
     *     only in case or separators
     */
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ApiResponse(
            responseCode = "200",
            description = "The selected events",
            content = @Content(schema = @Schema(implementation = Events.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Fewer events than expected",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    @ApiResponse(
            responseCode = "409",
            description = "More events than expected, messages are unfinished, or the check could never have failed",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<EventList> findEvents(
            TestAccounts accounts,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable Long after,
            @RequestParam(required = false) @Min(value = 1, message = ExpectedCount.AT_LEAST_ONE) @Nullable
                    Integer atLeast,
            @RequestParam(required = false) @Min(0) @Nullable Integer exactly,
            @RequestParam(defaultValue = "0s") String wait,
            @RequestParam(defaultValue = ExpectedCount.SETTLE) String settle,
            @RequestParam(defaultValue = "false") boolean allowPending,
            @RequestParam(defaultValue = "false") boolean allowNearMiss) {
        ExpectedCount expected = ExpectedCount.of(atLeast, exactly, wait, settle, allowPending);
        if (allowNearMiss && !expected.isNone()) {
            throw new InvalidRequestException("allowNearMiss has no effect without exactly=0");
        }
        return () -> {
            SourceFinder.Lookup lookup = database.query(
                    expected.deadline(), () -> finder.lookUp(accounts.names(), SourceFilter.of(parameters)));
            EventFilter filter = new EventFilter(parameters, lookup.resolved(), CHECK_PARAMETERS, names);
            finder.moveDueDeadLetters(lookup.sources(), expected.deadline());
            EventChecker.Found found = checker.check(accounts.names(), after, filter, expected, allowNearMiss);
            idleWarnings.checked(filter, found.events());
            deadLetters.checked(filter, found.events());
            return new EventList(found, event -> EventView.of(event, names), pool);
        };
    }

    /** Streams the selected events as they happen, starting with past ones. */
    @Hidden // documented with findEvents: OpenAPI allows one operation per path and method
    @GetMapping(produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    void stream(
            TestAccounts accounts,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable Long after,
            @RequestHeader(name = "Last-Event-ID", required = false) @Nullable Long lastId,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        SourceFilter sources = finder.resolve(accounts.names(), SourceFilter.of(parameters));
        EventFilter filter = new EventFilter(parameters, sources, Set.of("account", "after"), names);
        if (lastId == null && !filter.sources().selectsAll()) { // a stream may resume after its queue was deleted
            finder.require(accounts.names(), filter.sources(), 409);
        }
        response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
        response.setHeader("X-Accel-Buffering", "no"); // otherwise nginx buffers the events
        EventStream events = new EventStream(
                history,
                accounts.names(),
                lastId == null ? after : lastId,
                filter,
                event -> EventView.of(event, names),
                pool);
        StreamedResponse.begin(request, events, events::close);
    }
}
