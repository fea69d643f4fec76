package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.admin.testtools.history.MessageHistory.NumberedEvent;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows what has passed through this server: the events of messages, and the requests that caused them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue/tail")
class TailController {

    private static final int MAX_PAGE = 500;
    /** So many of the latest events are tried first, since reading the whole history takes long. */
    private static final int LATEST = 1_000;
    /** A response is sent after searching for this time. The client then asks for the rest. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ObjectProvider<MessageHistory> history;
    private final ObjectProvider<RequestJournal> journal;
    private final ApiNames apis;

    TailController(ObjectProvider<MessageHistory> history, ObjectProvider<RequestJournal> journal, ApiNames apis) {
        this.history = history;
        this.journal = journal;
        this.apis = apis;
    }

    /**
     * A part of the tail. It may have fewer entries than asked for, even none, although there are more.
     *
     * @param entries the oldest first, in either order
     * @param cursor everything that happens later has a higher number
     * @param next continues in the same order: as {@code before} if that is {@code newest}, else as {@code after}. Absent
     *     if nothing is left to read
     * @param forgotten whether entries that were asked for may have been dropped, because there was no memory for them
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TailPage(
            List<TailEntry> entries, long cursor, @Nullable Long next, boolean forgotten) {}

    /**
     * Lists events of messages and requests, merged by their numbers. Needs the test tools. Includes what came before the
     * reset or the deletion of an account.
     *
     * <p>{@code show} is {@code all}, {@code events}, {@code requests}, {@code problems}, or {@code departures} for
     * the events with which a message has left a queue or was published. {@code queue} is the name of a queue or a topic.
     * {@code search} is a message ID, or a text in the decoded body, the action or the error. {@code api},
     * {@code region}, {@code consumerGroup}, {@code messageGroup}, {@code body.<path>} and {@code attribute.<name>}
     * select too, and {@code field=customer.id,total} returns the values of up to 10 fields.
     *
     * @param account an account, or {@code default} for the default accounts. By default, all
     * @param after selects higher numbers
     * @param before selects lower numbers
     * @param order {@code newest} or {@code oldest}: at which end to begin
     * @param limit how many to list at most, from 1 to 500
     */
    @GetMapping
    TailPage listTail(
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(required = false) @Nullable Long before,
            @RequestParam(defaultValue = "newest") String order,
            @RequestParam(defaultValue = "200") int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new InvalidRequestException("limit must be from 1 to " + MAX_PAGE + ", not " + limit);
        }
        if (!order.equals("newest") && !order.equals("oldest")) {
            throw new InvalidRequestException("order must be newest or oldest, not " + order);
        }
        TailFilter filter = TailFilter.of(parameters);
        Set<String> accounts = AccountFilter.of(account, apis).names();
        MessageHistory events = history();
        long cursor = events.lastNumber(); // first, so that nothing up to it is missing from the lists
        long until = before == null ? cursor : Math.min(cursor, before - 1);
        Reading reading = new Reading(filter, until, order.equals("newest"), limit);
        List<RequestView> requests = journal.getObject().after(after, accounts);
        List<NumberedEvent> latest = filter.hasEvents() ? events.after(after, accounts, LATEST) : List.of();
        Part part = reading.read(latest, requests);
        if (latest.size() == LATEST && !reading.endsAfter(part, latest.get(0).number())) {
            part = reading.read(events.after(after, accounts, Integer.MAX_VALUE), requests);
        }
        boolean forgotten = filter.hasEvents() && events.isIncomplete(after, accounts)
                || filter.hasRequests() && journal.getObject().isIncomplete(after, accounts);
        return new TailPage(part.entries(), cursor, part.last(), forgotten);
    }

    /**
     * Selected entries, the oldest first.
     *
     * @param last the number that was read last; null if nothing is left to read
     */
    private record Part(List<TailEntry> entries, @Nullable Long last) {}

    /** @param until the highest number to read */
    private record Reading(TailFilter filter, long until, boolean newestFirst, int limit) {

        /** Selects entries until there are enough or the time is over. */
        Part read(List<NumberedEvent> events, List<RequestView> requests) {
            Map<Long, List<NumberedEvent>> eventsByNumber =
                    events.stream().collect(Collectors.groupingBy(NumberedEvent::number));
            Map<Long, RequestView> requestsByNumber = requests.stream()
                    .filter(filter.requests())
                    .collect(Collectors.toMap(RequestView::number, request -> request));
            List<Long> numbers = Stream.concat(eventsByNumber.keySet().stream(), requestsByNumber.keySet().stream())
                    .filter(number -> number <= until)
                    .sorted(newestFirst ? Comparator.<Long>reverseOrder() : Comparator.<Long>naturalOrder())
                    .toList();
            List<TailEntry> entries = new ArrayList<>();
            long start = System.nanoTime();
            int read = 0;
            while (read < numbers.size()
                    && entries.size() < limit
                    && (read == 0 || System.nanoTime() - start < MAX_NANOS)) {
                long number = numbers.get(read++);
                Optional.ofNullable(requestsByNumber.get(number))
                        .map(TailEntry::of)
                        .ifPresent(entries::add);
                eventsByNumber.getOrDefault(number, List.of()).stream()
                        .map(event -> event.view().get())
                        .filter(filter.events())
                        .limit(limit - entries.size())
                        .forEachOrdered(event -> entries.add(TailEntry.of(event, filter)));
            }
            entries.sort(Comparator.comparingLong(TailEntry::number));
            return new Part(entries, read == numbers.size() ? null : numbers.get(read - 1));
        }

        /** Whether a part was complete before anything up to a number was needed. */
        boolean endsAfter(Part part, long number) {
            Long last = part.last();
            return newestFirst && last != null && last > number;
        }
    }

    /**
     * A message as the history knows it.
     *
     * @param body absent if it was sent before the server's start, or so long ago that it is forgotten
     * @param decodedBody what is inside the body, if that is Base64 or an envelope
     * @param attributes by name, in Base64 if they are binary
     * @param history its latest events in all queues, at most 500
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PastMessage(
            @Nullable String body,
            @Nullable String decodedBody,
            @Nullable String messageGroup,
            @Nullable Map<String, String> attributes,
            List<EventView> history) {}

    /**
     * Shows a message of the tail with its whole body, whether or not it is still in a queue. Needs the test tools.
     *
     * @param id as its API shows it
     * @param account that of its queue or topic
     */
    @GetMapping("/message")
    PastMessage showPastMessage(@RequestParam String id, @RequestParam String account) {
        List<EventView> events = history().of(account, id, MAX_PAGE);
        if (events.isEmpty()) {
            throw InvalidRequestException.notFound("The server no longer remembers message " + id);
        }
        EventView content = events.stream()
                .filter(event -> event.body() != null)
                .findFirst()
                .orElse(events.get(0));
        return new PastMessage(
                content.body(),
                content.decodedBody(),
                content.messageGroup(),
                content.attributes(),
                events.stream().map(EventView::withoutMessage).toList());
    }

    private MessageHistory history() {
        return history.getIfAvailable(() -> {
            throw InvalidRequestException.notFound("The test tools are off. To turn them on, set POLYQUEUE_TEST_TOOLS=true");
        });
    }
}
