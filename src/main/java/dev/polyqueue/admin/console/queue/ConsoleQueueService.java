package dev.polyqueue.admin.console.queue;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.catalog.QueueApi;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.delivery.DeliveryCounter;
import dev.polyqueue.admin.console.function.FunctionCatalog;
import dev.polyqueue.admin.console.function.MappingView;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.admin.console.preview.QueuePreviewer;
import dev.polyqueue.admin.console.queue.QueueOrder.Position;
import dev.polyqueue.admin.console.task.TaskView;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.QueueEditor;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.provisioning.ArchivePeriod;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Reads and changes the queues of all APIs on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleQueueService {
    private static final Duration COUNT_TIMEOUT = Duration.ofMillis(200);
    private static final int MAX_TASKS = 5;

    private final QueueCatalog catalog;
    private final QueuePreviewer previewer;
    private final QueueCountCache counts;
    private final DeliveryCounter deliveries;
    private final QueueService queues;
    private final TopicService topics;
    private final MessageService messages;
    private final MoveTaskService redrives;
    private final BulkTaskService tasks;
    private final ArchivePolicy archivePolicy;
    private final ArchiveService archives;
    private final FunctionCatalog functions;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final Map<Provider, QueueEditor> editors;

    ConsoleQueueService(
            QueueCatalog catalog,
            QueuePreviewer previewer,
            QueueCountCache counts,
            DeliveryCounter deliveries,
            QueueService queues,
            TopicService topics,
            MessageService messages,
            MoveTaskService redrives,
            BulkTaskService tasks,
            ArchivePolicy archivePolicy,
            ArchiveService archives,
            FunctionCatalog functions,
            ClockRegistry clocks,
            ApiRegistry apis,
            List<QueueEditor> editors) {
        this.catalog = catalog;
        this.previewer = previewer;
        this.counts = counts;
        this.deliveries = deliveries;
        this.queues = queues;
        this.topics = topics;
        this.messages = messages;
        this.redrives = redrives;
        this.tasks = tasks;
        this.archivePolicy = archivePolicy;
        this.archives = archives;
        this.functions = functions;
        this.clocks = clocks;
        this.apis = apis;
        this.editors = editors.stream().collect(Collectors.toMap(QueueEditor::provider, editor -> editor));
    }

    QueuePage list(
            String search,
            @Nullable QueueApi api,
            @Nullable String account,
            QueueOrder sort,
            boolean empty,
            @Nullable String after,
            int limit) {
        AccountFilter accounts = AccountFilter.of(account, apis);
        Map<Long, Depth> depths = counts.latest();
        NavigableMap<Position, Entry> all = counts.sorted(
                catalog.paced(accounts).stream()
                        .filter(entry -> entry.isNamedLike(search))
                        .filter(entry -> api == null
                                || api.provider() == entry.queue().key().provider())
                        .filter(entry -> empty || !isEmpty(entry.queue(), depths)),
                sort,
                depths);
        Map<Position, Entry> rest = after == null ? all : all.tailMap(Position.parse(after), false);
        List<Map.Entry<Position, Entry>> page =
                rest.entrySet().stream().limit(limit + 1L).toList();
        return new QueuePage(
                page.stream()
                        .limit(limit)
                        .map(Map.Entry::getValue)
                        .map(entry ->
                                QueueView.of(entry, depths.get(entry.queue().id()), counts, catalog))
                        .toList(),
                all.size(),
                page.size() <= limit ? null : page.get(limit - 1).getKey().cursor());
    }

    /** A queue that is empty because it drops its messages must not be hidden. */
    private boolean isEmpty(Queue queue, Map<Long, Depth> depths) {
        Depth depth = depths.get(queue.id());
        return depth != null && depth.total() == 0 && counts.events(Event.DROPPED, queue.id()) == 0;
    }

    QueueDetails details(QueueReference reference) {
        Queue queue = catalog.find(reference);
        Entry entry = catalog.currentEntry(queue);
        MoveTask redrive = redrives.latest(queue, 1).stream().findFirst().orElse(null);
        List<TaskView> latestTasks = tasks.latest(queue, MAX_TASKS).stream()
                .map(task -> TaskView.of(task, clocks.service().now()))
                .toList();
        List<MappingView> mappings = functions.mappings(queue.key()::equals).stream()
                .map(functions::describe)
                .toList();
        Depth cached = counts.latest().get(queue.id());
        List<ConsumerGroupView> groups = consumerGroups(queue);
        return QueueDetails.of(
                QueueView.of(entry, currentDepth(queue, groups, cached), counts, catalog),
                queue,
                apis.of(queue),
                clocks.now(queue.account()),
                groups,
                mappings,
                topics.isDeadLetterQueue(queue.key()),
                ArchiveView.of(queue, archivePolicy, archives, clocks.now(queue.account())),
                latestTasks,
                redrive);
    }

    private List<ConsumerGroupView> consumerGroups(Queue queue) {
        List<ConsumerGroup> owners =
                apis.of(queue) instanceof ConsumerGroupActions api ? api.sortedGroups(queue) : queue.consumerGroups();
        List<ConsumerGroup> groups = owners.stream()
                .flatMap(owner -> Stream.concat(Stream.of(owner), queue.deadLetterGroup(owner).stream()))
                .toList();
        Map<Integer, MessageCounts> counted = counts.ofGroups(
                groups.stream()
                        .map(group -> new QueueCountCache.Group(queue, group))
                        .toList(),
                COUNT_TIMEOUT);
        return groups.stream()
                .map(group -> ConsumerGroupView.of(
                        queue, group, apis.of(queue), deliveries.of(queue, group), counted.get(group.id())))
                .toList();
    }

    /** Adds up the counts of the consumer groups. Returns the cached depth if any of them has not been counted yet. */
    private static @Nullable Depth currentDepth(Queue queue, List<ConsumerGroupView> groups, @Nullable Depth cached) {
        long visible = 0;
        long inFlight = 0;
        long delayed = 0;
        long deadLetters = 0;
        for (ConsumerGroupView group : groups) {
            MessageCounts counted = group.counts();
            if (counted == null) {
                return cached;
            }
            if (group.deadLettersOf() == null) {
                visible += counted.visible();
                inFlight += counted.inFlight();
                delayed += counted.delayed();
            } else {
                deadLetters += counted.visible() + counted.inFlight() + counted.delayed();
            }
        }
        boolean isEmpty = visible + inFlight + delayed + deadLetters == 0;
        long oldest = cached == null || isEmpty ? -1 : cached.oldestSentAt();
        long blocked = cached == null || isEmpty ? 0 : cached.blockedMessageGroups();
        long noisy = cached == null || isEmpty ? 0 : cached.noisyMessageGroups();
        return new Depth(
                queue.id(), queue.key(), visible, inFlight, delayed, deadLetters, blocked, noisy, oldest, Map.of());
    }

    QueueView create(
            QueueApi api, @Nullable String account, @Nullable String region, Map<String, @Nullable Object> attributes) {
        ArchivePeriod archive = ArchivePeriod.take(attributes);
        QueueKey created = editor(api.provider()).create(apis.of(api.provider()).owner(account, region), attributes);
        setArchive(created, archive);
        catalog.refresh();
        Queue queue = catalog.find(new QueueReference(created.name(), api, created.account(), created.region()));
        return QueueView.of(catalog.currentEntry(queue), null, counts, catalog);
    }

    void change(QueueReference reference, Map<String, @Nullable Object> attributes, boolean mergeTags) {
        Queue queue = catalog.findToChange(reference);
        ArchivePeriod archive = ArchivePeriod.take(attributes);
        if (archive == null || !attributes.isEmpty()) {
            editor(queue.key().provider()).change(queue, mergeTags ? withPresentTags(attributes, queue) : attributes);
        }
        setArchive(queue.key(), archive);
        catalog.refresh();
    }

    Preview previewChange(QueueReference reference, Map<String, @Nullable Object> attributes, boolean mergeTags) {
        Queue queue = catalog.findToChange(reference);
        ArchivePeriod archive = ArchivePeriod.take(attributes);
        Duration retention = attributes.isEmpty()
                ? queue.settings().retention()
                : editor(queue.key().provider())
                        .retentionAfter(queue, mergeTags ? withPresentTags(attributes, queue) : attributes);
        return previewer.settings(
                queue,
                retention,
                archivePolicy.periodOf(archive == null ? queue.definition() : archive.applyTo(queue.definition())));
    }

    /** The APIs have no request for this setting, so their editors cannot pass it on. */
    private void setArchive(QueueKey queue, @Nullable ArchivePeriod archive) {
        if (archive != null) {
            queues.change(queue, archive::applyTo);
        }
    }

    private static Map<String, @Nullable Object> withPresentTags(
            Map<String, @Nullable Object> attributes, Queue queue) {
        Map<String, @Nullable Object> merged = new LinkedHashMap<>(attributes);
        for (String key : List.of("tags", "freeformTags")) {
            if (attributes.get(key) instanceof Map<?, ?> changes) {
                Map<Object, @Nullable Object> tags =
                        new LinkedHashMap<>(queue.definition().tags());
                tags.putAll(changes);
                tags.values().removeIf(Objects::isNull);
                merged.put(key, tags);
            }
        }
        return merged;
    }

    void delete(QueueReference reference) {
        Queue queue = catalog.findToChange(reference);
        editor(queue.key().provider()).delete(queue);
        catalog.refresh();
    }

    Preview previewDeletion(QueueReference reference, @Nullable String group) {
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = group == null ? null : catalog.consumerGroup(queue, group);
        if (chosen != null && (chosen.primary() || chosen.isDeadLetterGroup())) {
            throw new InvalidRequestException(group + " cannot be deleted by itself");
        }
        return previewer.deletion(queue, chosen);
    }

    Preview previewPurge(QueueReference reference, @Nullable String group) {
        Queue queue = catalog.findToChange(reference);
        return previewer.purge(queue, group == null ? null : catalog.consumerGroup(queue, group));
    }

    void purge(QueueReference reference, @Nullable String group) {
        Queue queue = catalog.findToChange(reference);
        if (group == null) {
            queues.purge(queue.key());
        } else {
            String chosen = catalog.consumerGroup(queue, group).name();
            queues.purge(queue.key(), each -> each.name().equals(chosen));
        }
    }

    RedriveView startRedrive(QueueReference reference, String caller) {
        Queue queue = catalog.findToChange(reference);
        String name = catalog.name(queue);
        if (catalog.sources(queue).isEmpty()) {
            throw new InvalidRequestException(name + " is not the dead-letter queue of any queue");
        }
        long toMove = messages.counts(queue, queue.primary()).visible();
        return redrives.start(queue, null, null, toMove, catalog.origin(caller, queue, queue.primary(), Map.of()))
                .map(RedriveView::of)
                .orElseThrow(() -> InvalidRequestException.conflict("A redrive of " + name + " is already running"));
    }

    void stopRedrive(QueueReference reference) {
        redrives.latest(catalog.findToChange(reference), 1).forEach(task -> redrives.cancel(task.id()));
    }

    private QueueEditor editor(Provider provider) {
        return Objects.requireNonNull(editors.get(provider));
    }
}
