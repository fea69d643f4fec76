package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.QueueCatalog.Entry;
import dev.polyqueue.admin.console.QueueDetails.Group;
import dev.polyqueue.admin.console.QueueDetails.RedriveView;
import dev.polyqueue.admin.console.QueueOrder.Position;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Shows queues, empties and deletes them, and returns dead letters. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH)
class QueuesController {

    static final String PATH = "/_polyqueue/queues";

    private static final int MAX_PAGE = 1_000;
    private static final int MAX_COUNT_MILLIS = 200;
    private static final int MAX_TASKS = 5;

    private final QueueCatalog catalog;
    private final QueueCounts counts;
    private final QueueService queues;
    private final MessageService messages;
    private final MoveTaskService tasks;
    private final BulkTaskService bulk;
    private final Clocks clocks;
    private final ApiNames apis;

    QueuesController(
            QueueCatalog catalog,
            QueueCounts counts,
            QueueService queues,
            MessageService messages,
            MoveTaskService tasks,
            BulkTaskService bulk,
            Clocks clocks,
            ApiNames apis) {
        this.catalog = catalog;
        this.counts = counts;
        this.queues = queues;
        this.messages = messages;
        this.tasks = tasks;
        this.bulk = bulk;
        this.clocks = clocks;
        this.apis = apis;
    }

    /**
     * A page of the list.
     *
     * @param total how many queues there are on all pages
     * @param next as {@code after}, selects the next page; absent on the last one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record QueuePage(
            List<QueueView> queues, int total, @Nullable String next) {}

    /**
     * Lists the queues of all APIs. With many messages, the counts may be some seconds old, and at
     * first they may be missing.
     *
     * @param search a part of the name, in any case
     * @param api {@code SQS}, {@code OCI} or {@code MNS}. By default, all
     * @param account an account, or {@code default} for the default accounts. By default, all
     * @param sort {@code name}; {@code worst} for dead letters, then blocked message groups, then the age of the oldest
     *     message, then the backlog; {@code oldest}; or the highest count of {@code visible}, {@code inFlight} or
     *     {@code delayed} first
     * @param empty whether to include queues without messages
     * @param after the value of {@code next} in the previous response
     * @param limit how many to list at most, from 1 to 1000
     */
    @GetMapping
    QueuePage listQueues(
            @RequestParam(defaultValue = "") String search,
            @RequestParam(required = false) @Nullable String api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(defaultValue = "name") String sort,
            @RequestParam(defaultValue = "true") boolean empty,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "100") int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new InvalidRequestException("limit must be from 1 to " + MAX_PAGE + ", not " + limit);
        }
        Provider provider = QueueReference.provider(api);
        AccountFilter accounts = AccountFilter.of(account, apis);
        Map<Long, Depth> depths = counts.latest();
        NavigableMap<Position, Entry> all = counts.sorted(
                catalog.all().stream()
                        .filter(entry -> entry.isNamedLike(search))
                        .filter(entry -> provider == null || entry.queue().key().provider() == provider)
                        .filter(entry -> accounts.includes(entry.queue().account()))
                        .filter(entry ->
                                empty || !isEmpty(depths.get(entry.queue().id()))),
                QueueOrder.of(sort),
                depths);
        Map<Position, Entry> rest = after == null ? all : all.tailMap(Position.parse(after), false);
        List<Map.Entry<Position, Entry>> page =
                rest.entrySet().stream().limit(limit + 1L).toList();
        return new QueuePage(
                page.stream()
                        .limit(limit)
                        .map(Map.Entry::getValue)
                        .map(entry ->
                                QueueView.of(entry, depths.get(entry.queue().id()), counts))
                        .toList(),
                all.size(),
                page.size() <= limit ? null : page.get(limit - 1).getKey().cursor());
    }

    private static boolean isEmpty(@Nullable Depth depth) {
        return depth != null && depth.total() == 0;
    }

    /** Shows a queue with its settings. */
    @GetMapping("/{queue}")
    CompletableFuture<QueueDetails> showQueue(QueueReference reference) {
        Entry entry = catalog.findEntry(reference);
        Queue queue = entry.queue();
        MoveTask redrive = tasks.latest(queue, 1).stream().findFirst().orElse(null);
        List<TaskView> lately = bulk.latest(queue, MAX_TASKS).stream()
                .map(task -> TaskView.of(task, clocks.service().now()))
                .toList();
        Depth roughly = counts.latest().get(queue.id());
        CompletableFuture<List<Group>> groups = CompletableFuture.completedFuture(new ArrayList<>());
        for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
            groups = groups.thenCombine(count(queue, consumerGroup), (list, counted) -> {
                list.add(Group.of(displayName(queue, consumerGroup), consumerGroup, counted));
                return list;
            });
        }
        return groups.thenApply(list -> QueueDetails.of(
                QueueView.of(entry, exactly(queue, list, roughly), counts),
                queue,
                apis.of(queue),
                clocks.now(queue.account()),
                List.copyOf(list),
                lately,
                redrive));
    }

    private @Nullable String displayName(Queue queue, ConsumerGroup consumerGroup) {
        return apis.of(queue) instanceof ConsumerGroupActions actions && !consumerGroup.isDeadLetterGroup()
                ? actions.groupName(queue, consumerGroup)
                : null;
    }

    /** Counts the messages of a group; null if there are so many that it takes long. The next request then gets the result. */
    private CompletableFuture<@Nullable MessageCounts> count(Queue queue, ConsumerGroup consumerGroup) {
        CompletableFuture<@Nullable MessageCounts> count =
                messages.counts(queue, consumerGroup).thenApply(counted -> counted);
        return count.completeOnTimeout(null, MAX_COUNT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The sums of the groups if all were counted, else the counts of the list. */
    private static @Nullable Depth exactly(Queue queue, List<Group> groups, @Nullable Depth roughly) {
        long[] sums = new long[4];
        for (Group group : groups) {
            MessageCounts counted = group.counts();
            if (counted == null) {
                return roughly;
            }
            if (group.deadLettersOf() == null) {
                sums[0] += counted.visible();
                sums[1] += counted.inFlight();
                sums[2] += counted.delayed();
            } else {
                sums[3] += counted.visible() + counted.inFlight() + counted.delayed();
            }
        }
        boolean isEmpty = sums[0] + sums[1] + sums[2] + sums[3] == 0;
        long oldest = roughly == null || isEmpty ? -1 : roughly.oldestSentAt();
        long blocked = roughly == null || isEmpty ? 0 : roughly.blockedMessageGroups();
        long noisy = roughly == null || isEmpty ? 0 : roughly.noisyMessageGroups();
        return new Depth(queue.id(), queue.key(), sums[0], sums[1], sums[2], sums[3], blocked, noisy, oldest);
    }

    /**
     * Creates a queue. By the rules of its API. The body is as in a file of queues, see
     * {@code docs/queues-from-a-file.md}.
     *
     * @param api by default SQS
     * @param account by default that of clients that name none
     * @param region by default that of clients that name none
     * @param attributes as in a file of queues, with the name
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    QueueView addQueue(
            @RequestParam(defaultValue = "SQS") String api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody Map<String, @Nullable Object> attributes) {
        Provider provider = Objects.requireNonNull(QueueReference.provider(api));
        QueueAdminAdapter description = apis.of(provider);
        QueueKey created = description.create(
                new Account(
                        provider,
                        Objects.requireNonNullElse(account, description.defaultAccount()),
                        Objects.requireNonNullElse(region, description.defaultRegion())),
                attributes);
        catalog.refresh();
        Entry entry = catalog.findEntry(new QueueReference(created.name(), api, created.account(), created.region()));
        return QueueView.of(entry, null, counts);
    }

    /**
     * Changes attributes and tags of a queue. By the rules of its API, everything or nothing. The body is as in a file
     * of queues, see {@code docs/queues-from-a-file.md}. Attributes that it does not have stay as they are. Tags
     * replace all that there are.
     *
     * @param attributes as in a file of queues. Those that are missing stay as they are
     */
    @PatchMapping("/{queue}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeQueue(QueueReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        Queue queue = catalog.findToChange(reference);
        apis.of(queue).change(queue, attributes);
        catalog.refresh();
    }

    /** Deletes a queue with all its messages. */
    @DeleteMapping("/{queue}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeQueue(QueueReference reference) {
        Queue queue = catalog.findToChange(reference);
        apis.of(queue).delete(queue, queues);
        catalog.refresh();
    }

    /**
     * Deletes all messages of a queue.
     *
     * @param group the only consumer group or dead-letter group to purge
     */
    @PostMapping("/{queue}/purge")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void emptyQueue(QueueReference reference, @RequestParam(required = false) @Nullable String group) {
        Queue queue = catalog.findToChange(reference);
        if (group == null) {
            queues.purge(queue.key());
        } else {
            String chosen = consumerGroup(queue, group).name();
            queues.purge(queue.key(), each -> each.name().equals(chosen));
        }
    }

    /** @throws InvalidRequestException if there is no such group */
    static ConsumerGroup consumerGroup(Queue queue, @Nullable String name) {
        return name == null
                ? queue.primary()
                : queue.consumerGroup(name)
                        .orElseThrow(() ->
                                InvalidRequestException.notFound("The queue has no consumer group " + name + ". It has "
                                        + String.join(
                                                ", ",
                                                queue.allConsumerGroups().stream()
                                                        .map(ConsumerGroup::name)
                                                        .toList())));
    }

    /**
     * Returns dead letters to the queues that they came from. Runs in the background. {@code showQueue} reports the
     * progress.
     */
    @PostMapping("/{queue}/redrive")
    @ResponseStatus(HttpStatus.CREATED)
    RedriveView startRedrive(QueueReference reference) {
        Queue queue = catalog.findToChange(reference);
        Entry entry = catalog.findEntry(reference);
        if (entry.sources().isEmpty()) {
            throw new InvalidRequestException(entry.name() + " is not the dead-letter queue of any queue");
        }
        long toMove = messages.counts(queue, queue.primary()).join().visible();
        return tasks.start(queue, null, null, toMove)
                .map(RedriveView::of)
                .orElseThrow(
                        () -> InvalidRequestException.conflict("A redrive of " + entry.name() + " is already running"));
    }

    /** Stops the redrive if one is running. Messages that were moved stay moved. */
    @DeleteMapping("/{queue}/redrive")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void stopRedrive(QueueReference reference) {
        tasks.latest(catalog.findToChange(reference), 1).forEach(task -> tasks.cancel(task.id()));
    }
}
