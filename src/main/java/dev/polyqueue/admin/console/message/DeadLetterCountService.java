package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ApiNames apis;

    DeadLetterCountService(QueueCatalog catalog, MessageSearchService search, ApiNames apis) {
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
    }

    CompletableFuture<DeadLetterCounts> count(
            QueueReference reference, @Nullable String group, @Nullable String by, @Nullable String after) {
        MessagePosition start = MessageKeys.parseCursor(after);
        Queue queue = catalog.find(reference);
        SearchCriteria all = MessageFilter.of(Map.of(), apis.of(queue))
                .withOrder(SearchOrder.NEWEST_FIRST, false)
                .criteria();
        return new Count(queue, QueueCatalog.consumerGroup(queue, group), all, by).continueAfter(start);
    }

    private record Cause(@Nullable String source, @Nullable String value) {}

    private final class Count {

        private final Queue queue;
        private final ConsumerGroup consumerGroup;
        private final SearchCriteria all;
        private final @Nullable String attribute;
        private final long start = System.nanoTime();
        private final Map<Cause, DeadLetterKind> kinds = new LinkedHashMap<>();
        private final Set<String> attributes = new TreeSet<>();
        private int read;

        Count(Queue queue, ConsumerGroup consumerGroup, SearchCriteria all, @Nullable String attribute) {
            this.queue = queue;
            this.consumerGroup = consumerGroup;
            this.all = all;
            this.attribute = attribute == null || attribute.isEmpty() ? null : attribute;
        }

        CompletableFuture<DeadLetterCounts> continueAfter(@Nullable MessagePosition position) {
            return search.next(queue, consumerGroup, all, position, MAX_PER_STEP)
                    .thenComposeAsync(this::add);
        }

        private CompletableFuture<DeadLetterCounts> add(SearchPage step) {
            step.messages().stream().map(FoundMessage::message).forEach(this::add);
            read += step.read();
            MessagePosition end = step.end();
            return end == null || kinds.size() >= MAX_KINDS || System.nanoTime() - start > MAX_NANOS
                    ? CompletableFuture.completedFuture(new DeadLetterCounts(
                            List.copyOf(kinds.values()),
                            attributes,
                            read,
                            end == null ? null : MessageKeys.format(end)))
                    : continueAfter(end);
        }

        private void add(Message message) {
            String source = message.deadLetterSource();
            String value = attribute == null ? null : MessageFilter.attribute(message, attribute);
            Instant sent = Instant.ofEpochMilli(message.sentAt());
            kinds.merge(
                    new Cause(source, value), new DeadLetterKind(source, value, 1, sent, sent), DeadLetterKind::plus);
            for (Attribute each : message.attributes().user()) {
                if (attributes.size() < MAX_ATTRIBUTES) {
                    attributes.add(each.name());
                }
            }
        }
    }
}
