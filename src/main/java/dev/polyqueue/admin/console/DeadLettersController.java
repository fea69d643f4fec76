package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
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
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Counts dead letters by where they come from and by what an attribute says, such as the error. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}/dead-letters")
class DeadLettersController {

    private static final int MAX_PER_STEP = 5_000;
    private static final int MAX_KINDS = 1_000;
    private static final int MAX_ATTRIBUTES = 100;

    /** A response is sent after this time even if not all are counted. The client then asks for the rest. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ApiNames apis;

    DeadLettersController(QueueCatalog catalog, MessageSearchService search, ApiNames apis) {
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
    }

    /**
     * Messages that have something in common.
     *
     * @param source the queue that they were dead-lettered from; absent if they were sent to this one
     * @param value of the attribute; absent if they do not have it
     * @param oldest when the first of them was sent
     * @param newest when the last of them was sent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Kind(@Nullable String source, @Nullable String value, int messages, Instant oldest, Instant newest) {

        Kind plus(Kind other) {
            return new Kind(
                    source,
                    value,
                    messages + other.messages,
                    oldest.isBefore(other.oldest) ? oldest : other.oldest,
                    newest.isAfter(other.newest) ? newest : other.newest);
        }
    }

    /**
     * The counts of some messages. Those of the next page must be added.
     *
     * @param attributes names of attributes that the messages have
     * @param read how many messages were counted
     * @param next as {@code after}, counts the next messages; absent at the end
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DeadLetterCounts(
            List<Kind> kinds,
            Set<String> attributes,
            int read,
            @Nullable String next) {}

    /**
     * Counts dead letters by source and cause. Counts for a quarter of a second. As long as there is a {@code next},
     * ask again with it as {@code after}, and add the numbers. To redrive what was counted, use {@code createTask} with
     * {@code source} and {@code attribute.<name>}.
     *
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     * @param by name of an attribute that says the cause. By default, messages are counted by source only
     * @param after the value of {@code next} in the previous response
     */
    @GetMapping
    CompletableFuture<DeadLetterCounts> countDeadLetters(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String by,
            @RequestParam(required = false) @Nullable String after) {
        MessagePosition start = after == null ? null : MessageView.position("after", after);
        Queue queue = catalog.find(reference);
        SearchCriteria all = MessageFilter.of(Map.of(), apis.of(queue))
                .reading(SearchOrder.NEWEST_FIRST, false)
                .criteria();
        return new Count(queue, QueuesController.consumerGroup(queue, group), all, by).continueAfter(start);
    }

    private record Cause(@Nullable String source, @Nullable String value) {}

    private final class Count {

        private final Queue queue;
        private final ConsumerGroup consumerGroup;
        private final SearchCriteria all;
        private final @Nullable String attribute;
        private final long start = System.nanoTime();
        private final Map<Cause, Kind> kinds = new LinkedHashMap<>();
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
                            List.copyOf(kinds.values()), attributes, read, end == null ? null : MessageView.key(end)))
                    : continueAfter(end);
        }

        private void add(Message message) {
            String source = message.deadLetterSource();
            String value = attribute == null ? null : MessageFilter.attribute(message, attribute);
            Instant sent = Instant.ofEpochMilli(message.sentAt());
            kinds.merge(new Cause(source, value), new Kind(source, value, 1, sent, sent), Kind::plus);
            for (Attribute each : message.attributes().user()) {
                if (attributes.size() < MAX_ATTRIBUTES) {
                    attributes.add(each.name());
                }
            }
        }
    }
}
