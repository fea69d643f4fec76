package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists and shows the messages of a consumer group without receiving them. */
@Service
@ConditionalOnConsole
class MessageBrowseService {

    static final int MAX_PAGE = 500;

    /** A page is returned after this time even if it is not full. The client then requests the rest. */
    private static final Duration MAX_TIME = Duration.ofMillis(250);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final DeadLetterCauseFinder causes;
    private final @Nullable MessageHistory history;

    /** @param history null if the test tools are off */
    MessageBrowseService(
            QueueCatalog catalog,
            MessageSearchService search,
            ClockRegistry clocks,
            ApiRegistry apis,
            DeadLetterCauseFinder causes,
            @Nullable MessageHistory history) {
        this.catalog = catalog;
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
        this.causes = causes;
        this.history = history;
    }

    MessagePage list(
            QueueReference reference,
            Map<String, String> parameters,
            @Nullable String group,
            @Nullable String after,
            int limit) {
        SearchCursor start = MessageKeys.parseCursor(after);
        Queue queue = catalog.find(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        SearchParameters given = SearchParameters.of(ConsoleMessageFilter.withoutPaging(parameters));
        ConsoleMessageFilter filter = causes.filter(given, queue, chosen, false);
        return page(queue, chosen, filter, start, limit);
    }

    MessageView show(QueueReference reference, String key, @Nullable String group, boolean body) {
        MessagePosition position = MessageKeys.parse(key);
        Queue queue = catalog.find(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        Optional<FoundMessage> found = search.find(queue, chosen, position, body);
        @Nullable List<EventView> events = history == null ? null : history.of(queue, chosen, position.id());
        String id = apis.messageId(queue, position.id());
        if (found.isPresent()) {
            DeadLetterCause cause =
                    DeadLetterCause.of(found.get().message(), chosen).orElse(null);
            return MessageView.complete(
                    queue, apis.of(queue), found.get(), clocks.now(queue.account()), body, events, cause);
        }
        if (position.archived()) {
            throw InvalidRequestException.notFound("Message " + id + " is no longer in the archive");
        }
        if (history == null || events == null || events.isEmpty()) {
            throw InvalidRequestException.notFound(
                    "Message " + id + " is no longer in the queue. It was deleted or moved, or it expired");
        }
        return MessageView.gone(
                queue,
                id,
                position,
                events,
                history.content(queue, position.id()).orElse(null));
    }

    /**
     * Fills one page with short queries, until it is full or the time is up.
     *
     * @param after the end of the previous page; null for the first page
     */
    MessagePage page(
            Queue queue,
            ConsumerGroup consumerGroup,
            ConsoleMessageFilter filter,
            @Nullable SearchCursor after,
            int limit) {
        if (after != null && after.after().archived() != filter.isOfArchive()) {
            throw new InvalidRequestException("after must come from a search for the same state");
        }
        Deadline deadline = Deadline.after(MAX_TIME);
        List<MessageView> messages = new ArrayList<>();
        SearchCursor end = after;
        int read = 0;
        int rejected = 0;
        long now;
        do {
            // Fetch more candidates at once if many of the earlier ones were rejected.
            int wanted = Math.min(MAX_PAGE, limit - messages.size() + rejected);
            SearchPage step = search.next(queue, consumerGroup, filter.criteria(), end, wanted);
            now = clocks.now(queue.account());
            read += step.read();
            end = step.end();
            int unused = step.messages().size();
            for (FoundMessage found : step.messages()) {
                unused--;
                if (filter.exact().test(found.message())) {
                    messages.add(MessageView.inList(queue, consumerGroup, apis.of(queue), found, now, filter));
                } else {
                    rejected++;
                }
                if (messages.size() == limit && unused > 0) {
                    end = step.endAt(found);
                    read -= Math.min(unused, step.read());
                    break;
                }
            }
        } while (end != null && messages.size() < limit && !deadline.hasPassed());
        return new MessagePage(messages, Instant.ofEpochMilli(now), read, end == null ? null : MessageKeys.format(end));
    }
}
