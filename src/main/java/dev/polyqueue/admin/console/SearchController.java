package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.MessageSearch.MessagePage;
import dev.polyqueue.admin.console.QueueCatalog.Entry;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Searches the messages of all queues without receiving them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
class SearchController {

    /** No further queue is begun after this time. The client then asks for the rest. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,9})(?::(.+))?");

    private final QueueCatalog catalog;
    private final MessageSearch search;
    private final ApiNames apis;

    SearchController(QueueCatalog catalog, MessageSearch search, ApiNames apis) {
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
    }

    /**
     * A message, and where it is.
     *
     * @param queue the name of the queue
     * @param key identifies the queue in its account
     * @param group selects the consumer group or dead-letter group in requests; absent if it is the primary one
     * @param consumerGroup the display name of the consumer group, or of that whose dead letter it is; absent if the queue
     *     has only one
     * @param dead whether it is in a dead-letter queue
     * @param now the time of the account
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SearchResult(
            String api,
            String account,
            String region,
            String queue,
            String key,
            @Nullable String group,
            @Nullable String consumerGroup,
            boolean dead,
            Instant now,
            MessageView message) {}

    /**
     * A page of results. It may have fewer than asked for, even none, although there are more.
     *
     * @param queues how many queues there are to search
     * @param remaining how many of them are not searched to their end yet
     * @param next as {@code after}, continues the search; absent at its end
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SearchResults(
            List<SearchResult> results,
            int queues,
            long remaining,
            @Nullable String next) {}

    /**
     * Searches the messages that are in any queue, without receiving them. They are selected as in {@code listMessages},
     * by {@code search}, {@code body.<path>}, {@code attribute.<name>} and so on. {@code listTail} finds those that were
     * consumed.
     *
     * <p>A long search answers within a second with what it has found, perhaps nothing. As long as there is a
     * {@code next}, ask again with it as {@code after}.
     *
     * @param account an account, or {@code default} for the default accounts. By default, all
     * @param after the value of {@code next} in the previous response
     * @param limit how many to list at most, from 1 to 500
     */
    @GetMapping("/_polyqueue/search")
    CompletableFuture<SearchResults> searchAllQueues(
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(defaultValue = "0") String after,
            @RequestParam(defaultValue = "50") int limit) {
        if (limit < 1 || limit > MessageSearch.MAX_PAGE) {
            throw new InvalidRequestException("limit must be from 1 to " + MessageSearch.MAX_PAGE + ", not " + limit);
        }
        Matcher cursor = CURSOR.matcher(after);
        if (!cursor.matches()) {
            throw new InvalidRequestException("after must be the value of next in an earlier response");
        }
        if (Stream.of("api", "region", "group").anyMatch(parameters::containsKey)) {
            throw new InvalidRequestException(
                    "This searches all queues of an account, so it has no api, region or group");
        }
        int firstId = Integer.parseInt(cursor.group(1));
        MessagePosition position = cursor.group(2) == null ? null : MessageView.position("after", cursor.group(2));
        Map<Provider, MessageFilter> filters = apis.all().stream()
                .collect(Collectors.toMap(QueueAdminAdapter::provider, api -> MessageFilter.of(parameters, api)));
        AccountFilter accounts = AccountFilter.of(account, apis);
        List<Entry> queues = catalog.all().stream()
                .filter(entry -> accounts.includes(entry.queue().account()))
                .toList();
        Deque<Target> targets = queues.stream()
                .flatMap(entry -> entry.queue().allConsumerGroups().stream().map(each -> new Target(entry, each)))
                .filter(target -> target.id() >= firstId)
                .sorted(Comparator.comparingInt(Target::id))
                .collect(Collectors.toCollection(ArrayDeque::new));
        boolean resumes = !targets.isEmpty() && targets.element().id() == firstId;
        return new Search(queues.size(), targets, filters, limit).continueAfter(resumes ? position : null);
    }

    /** A consumer group to search. Their ids are the order, which new and deleted queues do not disturb. */
    private record Target(Entry entry, ConsumerGroup consumerGroup) {

        int id() {
            return consumerGroup.id();
        }
    }

    /** Searches one consumer group after the other until there are enough results or the time is over. */
    private final class Search {

        private final int queues;
        private final Deque<Target> targets;
        private final Map<Provider, MessageFilter> filters;
        private final int limit;
        private final long start = System.nanoTime();
        private final List<SearchResult> results = new ArrayList<>();

        Search(int queues, Deque<Target> targets, Map<Provider, MessageFilter> filters, int limit) {
            this.queues = queues;
            this.targets = targets;
            this.filters = filters;
            this.limit = limit;
        }

        CompletableFuture<SearchResults> continueAfter(@Nullable MessagePosition position) {
            Target target = targets.peek();
            if (target == null) {
                return page(null);
            }
            Queue queue = target.entry.queue();
            MessageFilter filter =
                    Objects.requireNonNull(filters.get(queue.key().provider()));
            return search.page(queue, target.consumerGroup, filter, position, limit - results.size())
                    .thenComposeAsync(found -> add(target, found));
        }

        private CompletableFuture<SearchResults> add(Target target, MessagePage found) {
            found.messages().forEach(message -> results.add(result(target, found.now(), message)));
            if (found.next() != null) {
                return page(target.id() + ":" + found.next());
            }
            targets.remove();
            boolean isOver = results.size() >= limit || System.nanoTime() - start > MAX_NANOS;
            return isOver && !targets.isEmpty()
                    ? page(String.valueOf(targets.element().id()))
                    : continueAfter(null);
        }

        private CompletableFuture<SearchResults> page(@Nullable String next) {
            long remaining = targets.stream()
                    .map(target -> target.entry.queue().id())
                    .distinct()
                    .count();
            return CompletableFuture.completedFuture(new SearchResults(results, queues, remaining, next));
        }
    }

    private SearchResult result(Target target, Instant now, MessageView message) {
        Queue queue = target.entry.queue();
        ConsumerGroup consumerGroup = target.consumerGroup;
        ConsumerGroup owner = Optional.ofNullable(consumerGroup.deadLettersOf())
                .flatMap(queue::consumerGroup)
                .orElse(consumerGroup);
        return new SearchResult(
                queue.key().provider().queueApi().name(),
                queue.account(),
                queue.key().region(),
                consumerGroup.isDeadLetterGroup()
                        ? ConsumerGroup.deadLetterGroup(target.entry.name())
                        : target.entry.name(),
                queue.key().name(),
                consumerGroup.id() == queue.primary().id() ? null : consumerGroup.name(),
                queue.consumerGroups().size() > 1 && apis.of(queue) instanceof ConsumerGroupActions actions
                        ? actions.groupName(queue, owner)
                        : null,
                consumerGroup.isDeadLetterGroup() || !target.entry.sources().isEmpty(),
                now,
                message);
    }
}
