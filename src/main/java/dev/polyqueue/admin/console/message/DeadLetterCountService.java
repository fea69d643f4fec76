package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Groups and counts the messages of a dead-letter queue, one page at a time. */
@Service
@ConditionalOnConsole
class DeadLetterCountService {

    private static final int MAX_PER_STEP = 5_000;
    private static final int MAX_KINDS = 1_000;
    private static final int MAX_ATTRIBUTES = 100;

    /** The counts so far are returned after this time. The client then requests the rest. */
    private static final Duration MAX_TIME = Duration.ofMillis(250);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ApiRegistry apis;
    private final ClockRegistry clocks;
    private final TopicService topics;

    DeadLetterCountService(
            QueueCatalog catalog,
            MessageSearchService search,
            ApiRegistry apis,
            ClockRegistry clocks,
            TopicService topics) {
        this.topics = topics;
        this.clocks = clocks;
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
    }

    DeadLetterCounts count(
            QueueReference reference,
            @Nullable String group,
            @Nullable String by,
            boolean withoutLive,
            @Nullable String after) {
        SearchCursor start = MessageKeys.parseCursor(after);
        if (start != null && start.after().archived()) {
            throw new InvalidRequestException("after must come from an earlier response, but is " + after);
        }
        Queue queue = catalog.find(reference);
        SearchCriteria all = ConsoleMessageFilter.of(Map.of(), apis.of(queue))
                .withOrder(SearchOrder.LAST_SENT_FIRST, false)
                .criteria();
        return new Count(queue, catalog.consumerGroup(queue, group), all, by, withoutLive).continueAfter(start);
    }

    private record Key(
            @Nullable String source,
            DeadLetterCause.@Nullable Kind cause,
            @Nullable String value) {}

    private final class Count {

        private final Queue queue;
        private final ConsumerGroup consumerGroup;
        private final SearchCriteria all;
        private final @Nullable String attribute;

        /** A queue that is no dead-letter queue can still hold old dead letters, but its other messages are live. */
        private final boolean countsDirect;

        private final Map<Key, DeadLetterKind> kinds = new LinkedHashMap<>();
        private final Set<String> attributes = new TreeSet<>();

        Count(
                Queue queue,
                ConsumerGroup consumerGroup,
                SearchCriteria all,
                @Nullable String attribute,
                boolean withoutLive) {
            this.queue = queue;
            this.consumerGroup = consumerGroup;
            this.all = all;
            this.attribute = attribute == null || attribute.isEmpty() ? null : attribute;
            this.countsDirect = !withoutLive
                    || consumerGroup.isDeadLetterGroup()
                    || !catalog.currentEntry(queue).sources().isEmpty()
                    || topics.isDeadLetterQueue(queue.key());
        }

        DeadLetterCounts continueAfter(@Nullable SearchCursor position) {
            Deadline deadline = Deadline.after(MAX_TIME);
            int read = 0;
            do {
                SearchPage step = search.next(queue, consumerGroup, all, position, MAX_PER_STEP);
                step.messages().stream().map(FoundMessage::message).forEach(this::add);
                read += step.read();
                position = step.end();
            } while (position != null && kinds.size() < MAX_KINDS && !deadline.hasPassed());
            return new DeadLetterCounts(
                    List.copyOf(kinds.values()),
                    attributes,
                    Instant.ofEpochMilli(clocks.now(queue.account())),
                    read,
                    position == null ? null : MessageKeys.format(position));
        }

        private void add(Message message) {
            String source = message.deadLetterSource();
            String value = attribute == null ? null : ConsoleMessageFilter.attribute(message, attribute);
            Instant sent = Instant.ofEpochMilli(message.sentAt());
            DeadLetterCause cause = DeadLetterCause.of(message, consumerGroup).orElse(null);
            if (cause == null && !countsDirect) {
                return;
            }
            kinds.merge(
                    new Key(source, cause == null ? null : cause.kind(), value),
                    new DeadLetterKind(source, cause, value, 1, sent, sent),
                    DeadLetterKind::plus);
            for (Attribute each : message.attributes().user()) {
                if (attributes.size() < MAX_ATTRIBUTES) {
                    attributes.add(each.name());
                }
            }
        }
    }
}
