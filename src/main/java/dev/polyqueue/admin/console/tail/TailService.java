package dev.polyqueue.admin.console.tail;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.admin.testtools.history.MessageHistory.NumberedEvent;
import dev.polyqueue.admin.testtools.history.MessageHistory.Story;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;

/** Merges the test tools' message history and request journal into one list. */
@Service
@ConditionalOnConsole
class TailService {

    private static final int MAX_MESSAGE_EVENTS = 500;

    /** This many of the latest events are tried first, because reading the whole history is slow. */
    private static final int LATEST = 1_000;

    /** A page is returned after this time even if it is not full. The client then requests the rest. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ObjectProvider<MessageHistory> history;
    private final ObjectProvider<RequestJournal> journal;
    private final ApiRegistry apis;
    private final String run = UUID.randomUUID().toString();

    TailService(ObjectProvider<MessageHistory> history, ObjectProvider<RequestJournal> journal, ApiRegistry apis) {
        this.history = history;
        this.journal = journal;
        this.apis = apis;
    }

    /**
     * The entries between two numbers.
     *
     * @param run null if unknown, as in a link. Only a number that is yet to come then shows that it is another run's
     */
    record Span(long after, @Nullable Long before, @Nullable String run) {}

    TailPage list(Map<String, String> parameters, @Nullable String account, Span span, TailOrder order, int limit) {
        TailFilter filter = TailFilter.of(parameters);
        Set<String> accounts = AccountFilter.of(account, apis).names();
        MessageHistory events = history();
        long cursor = events.lastNumber(); // first, so that nothing up to it is missing from the lists
        boolean restarted = span.run() == null ? span.after() > cursor : !run.equals(span.run());
        long after = restarted ? 0 : span.after();
        long until = restarted || span.before() == null ? cursor : Math.min(cursor, span.before() - 1);
        Scan scan = new Scan(filter, parameters.get("skippedBy"), until, order == TailOrder.NEWEST, limit);
        List<RequestView> requests = journal.getObject().after(after, accounts);
        List<NumberedEvent> latest = filter.hasEvents() ? events.after(after, accounts, LATEST) : List.of();
        Selection selection = scan.read(latest, requests);
        if (latest.size() == LATEST
                && !scan.endsAfter(selection, latest.getFirst().number())) {
            selection = scan.read(events.after(after, accounts, Integer.MAX_VALUE), requests);
        }
        boolean forgotten = filter.hasEvents() && events.isIncomplete(after, accounts)
                || filter.hasRequests() && journal.getObject().isIncomplete(after, accounts);
        return new TailPage(selection.entries(), cursor, selection.last(), forgotten, run, restarted);
    }

    /**
     * The entries that a scan has selected, oldest first.
     *
     * @param last the last number that was read; null if nothing is left to read
     */
    private record Selection(
            List<TailEntry> entries, @Nullable Long last) {}

    /**
     * @param skippedBy the key of a consumer group, to read its skips in place of the recorded events
     * @param until the highest number to read
     */
    private record Scan(TailFilter filter, @Nullable String skippedBy, long until, boolean newestFirst, int limit) {

        /** Selects entries until the page is full or the time is up. */
        Selection read(List<NumberedEvent> events, List<RequestView> requests) {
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
                        .filter(event -> filter.withPartialSkips() || !event.isPartialSkip())
                        .flatMap(event -> skippedBy == null
                                ? Stream.of(event.view().get())
                                : event.skip().apply(skippedBy).stream())
                        .filter(filter.events())
                        .limit(limit - entries.size())
                        .forEachOrdered(event -> entries.add(TailEntry.of(event, filter)));
            }
            entries.sort(Comparator.comparingLong(TailEntry::number));
            return new Selection(entries, read == numbers.size() ? null : numbers.get(read - 1));
        }

        /** Whether a selection was complete without any entry up to the given number. */
        boolean endsAfter(Selection selection, long number) {
            Long last = selection.last();
            return newestFirst && last != null && last > number;
        }
    }

    PastMessage pastMessage(String id, String account) {
        Story story = apis.all().stream()
                .map(api -> api.owner(account, null).id())
                .distinct()
                .map(owner -> history().of(owner, id, MAX_MESSAGE_EVENTS))
                .filter(found -> !found.events().isEmpty())
                .findFirst()
                .orElseThrow(() ->
                        InvalidRequestException.notFound("Message " + id + " is no longer in the server's history"));
        List<EventView> events = story.events();
        EventView content = events.stream()
                .filter(event -> event.body() != null)
                .findFirst()
                .orElse(events.getFirst());
        return new PastMessage(
                content.body(),
                content.decodedBody(),
                content.messageGroup(),
                content.attributes(),
                events.stream().map(EventView::withoutMessage).toList(),
                story.awaiting());
    }

    private MessageHistory history() {
        return history.getIfAvailable(() -> {
            throw InvalidRequestException.notFound(
                    "The test tools are off. To turn them on, set POLYQUEUE_TEST_TOOLS=true");
        });
    }
}
