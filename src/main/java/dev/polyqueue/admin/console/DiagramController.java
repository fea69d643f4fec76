package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.QueueCatalog.Entry;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicActions;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows how topics, queues, consumer groups and dead-letter queues are connected. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
class DiagramController {

    private static final int MAX_NODES = 100;
    private static final int MAX_TOPICS = 1_000;
    private static final int MAX_COUNT_MILLIS = 1_000;

    private final QueueCatalog catalog;
    private final QueueCounts counts;
    private final MessageService messages;
    private final TopicService topics;
    private final TopicApis topicApis;
    private final ApiNames apis;

    DiagramController(
            QueueCatalog catalog,
            QueueCounts counts,
            MessageService messages,
            TopicService topics,
            TopicApis topicApis,
            ApiNames apis) {
        this.catalog = catalog;
        this.counts = counts;
        this.messages = messages;
        this.topics = topics;
        this.topicApis = topicApis;
        this.apis = apis;
    }

    /**
     * A diagram.
     *
     * @param total how many nodes there would be without a limit
     */
    record Diagram(List<DiagramNode> nodes, List<DiagramEdge> edges, int total) {}

    /**
     * A part of a diagram.
     *
     * @param id unique in the diagram
     * @param kind {@code topic}, {@code endpoint}, {@code queue}, {@code consumerGroup} or {@code deadLetterQueue}
     * @param key of the queue that it is or belongs to, or the name of the topic
     * @param group selects its messages in the queue; absent if it is the queue itself
     * @param queue absent unless it is a queue
     * @param counts of a consumer group, or of its dead letters; absent while they are being counted
     * @param enabled whether a consumer group gets new messages
     * @param waiting how many messages of a topic some subscription has not got yet
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DiagramNode(
            String id,
            String kind,
            String name,
            String api,
            String account,
            String region,
            String key,
            @Nullable String group,
            @Nullable QueueView queue,
            @Nullable MessageCounts counts,
            @Nullable Boolean enabled,
            @Nullable Long waiting) {}

    /**
     * A way that messages take.
     *
     * @param kind {@code subscription}, {@code consumerGroup}, {@code deadLetters}, {@code copyTo} or {@code moveTo}
     * @param filter the filter policy or tag of a subscription, or the filter of a consumer group; absent if it takes all messages
     * @param maxReceiveCount after how many receives a message is dead-lettered
     * @param failure why the latest push from this server failed, or why the subscription gets nothing; else absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DiagramEdge(
            String from,
            String to,
            String kind,
            @Nullable String filter,
            @Nullable Integer maxReceiveCount,
            @Nullable String failure) {}

    /**
     * Shows how topics, queues, consumer groups and dead-letter queues are connected, with their counts. Has at most 100
     * nodes. Of more, it prefers those that are connected, and among them the worst queues.
     *
     * @param search a part of a name, in any case. Selects what has it, and all that is connected with that
     * @param account an account, or {@code default} for the default accounts. By default, all
     */
    @GetMapping("/_polyqueue/diagram")
    CompletableFuture<Diagram> showDiagram(
            @RequestParam(defaultValue = "") String search, @RequestParam(required = false) @Nullable String account) {
        AccountFilter accounts = AccountFilter.of(account, apis);
        Map<Long, Depth> depths = counts.latest();
        Stream<Entry> queues = catalog.all().stream()
                .filter(entry -> accounts.includes(entry.queue().account()));
        Graph graph = new Graph();
        counts.sorted(queues, QueueOrder.WORST, depths)
                .values()
                .forEach(entry -> graph.add(entry, depths.get(entry.queue().id())));
        List<Topic> found = topics.search(accounts.names(), "", MAX_TOPICS);
        CompletableFuture<Map<Long, Long>> waiting = topics.messageCounts(found);
        found.forEach(topic -> graph.add(topic, waiting));
        return graph.diagram(search.toLowerCase(Locale.ROOT));
    }

    /** All nodes and edges. Only the nodes that are shown are counted. */
    private final class Graph {

        private record Vertex(String name, Supplier<CompletableFuture<DiagramNode>> node) {}

        private final Map<String, Vertex> vertices = new LinkedHashMap<>();
        private final Set<DiagramEdge> edges = new LinkedHashSet<>();
        private final Set<String> subscriptionsDeadLetterQueues = new HashSet<>();

        void add(Entry entry, @Nullable Depth depth) {
            Queue queue = entry.queue();
            QueueKey key = queue.key();
            String id = id(key);
            vertices.put(
                    id,
                    new Vertex(
                            entry.name(),
                            () -> CompletableFuture.completedFuture(new DiagramNode(
                                    id,
                                    entry.sources().isEmpty() && !subscriptionsDeadLetterQueues.contains(id)
                                            ? "queue"
                                            : "deadLetterQueue",
                                    entry.name(),
                                    key.provider().queueApi().name(),
                                    key.account(),
                                    key.region(),
                                    key.name(),
                                    null,
                                    QueueView.of(entry, depth, counts),
                                    null,
                                    null,
                                    null))));
            Redrive redrive = queue.settings().redrive();
            if (redrive != null && redrive.deadLetterQueue() != null) {
                String target = id(key.sibling(redrive.deadLetterQueue()));
                edges.add(new DiagramEdge(id, target, "deadLetters", null, redrive.maxReceiveCount(), null));
            }
            for (Forwarding forwarding : Forwarding.values()) {
                forwarding
                        .target(queue)
                        .ifPresent(target ->
                                edges.add(new DiagramEdge(id, id(target), forwarding.key(), null, null, null)));
            }
            boolean hasSeveral = queue.consumerGroups().size() > 1;
            for (ConsumerGroup consumerGroup : queue.consumerGroups()) {
                String name = hasSeveral && apis.of(queue) instanceof ConsumerGroupActions actions
                        ? actions.groupName(queue, consumerGroup)
                        : entry.name();
                String source = hasSeveral ? add(queue, consumerGroup, name) : id;
                if (hasSeveral) {
                    edges.add(new DiagramEdge(id, source, "consumerGroup", consumerGroup.filter(), null, null));
                }
                int limit = queue.maxReceiveCount(consumerGroup);
                ConsumerGroup dead = queue.deadLetterGroup(consumerGroup).orElse(null);
                if (dead != null && (limit > 0 || depth != null && depth.deadLetters() > 0)) {
                    String target = add(queue, dead, ConsumerGroup.deadLetterGroup(name));
                    edges.add(new DiagramEdge(source, target, "deadLetters", null, limit > 0 ? limit : null, null));
                }
            }
        }

        private String add(Queue queue, ConsumerGroup consumerGroup, String name) {
            QueueKey key = queue.key();
            String id = id(key) + "/" + consumerGroup.name();
            boolean isDead = consumerGroup.isDeadLetterGroup();
            vertices.put(
                    id,
                    new Vertex(
                            name,
                            () -> count(queue, consumerGroup)
                                    .thenApply(counted -> new DiagramNode(
                                            id,
                                            isDead ? "deadLetterQueue" : "consumerGroup",
                                            name,
                                            key.provider().queueApi().name(),
                                            key.account(),
                                            key.region(),
                                            key.name(),
                                            consumerGroup.name(),
                                            null,
                                            counted,
                                            isDead ? null : consumerGroup.enabled(),
                                            null))));
            return id;
        }

        private CompletableFuture<@Nullable MessageCounts> count(Queue queue, ConsumerGroup consumerGroup) {
            CompletableFuture<@Nullable MessageCounts> count =
                    messages.counts(queue, consumerGroup).thenApply(counted -> counted);
            return count.completeOnTimeout(null, MAX_COUNT_MILLIS, TimeUnit.MILLISECONDS);
        }

        void add(Topic topic, CompletableFuture<Map<Long, Long>> waiting) {
            String id = "topic/" + topic.id();
            String name = topic.key().name();
            vertices.put(
                    id,
                    new Vertex(
                            name,
                            () -> waiting.thenApply(
                                    all -> node(id, "topic", name, topic, all.getOrDefault(topic.id(), 0L)))));
            TopicActions actions = topicApis.of(topic);
            for (Subscription subscription : actions.subscriptions(topic)) {
                SubscriptionDescription described = actions.describe(subscription);
                QueueKey queue = topic.queueOf(subscription);
                String target = queue == null ? id + "/" + subscription.id() : id(queue);
                if (queue == null) {
                    String address = described.endpoint();
                    vertices.put(
                            target,
                            new Vertex(
                                    address,
                                    () -> CompletableFuture.completedFuture(
                                            node(target, "endpoint", address, topic, null))));
                }
                String failure = topicApis
                        .latestFailure(topic, subscription)
                        .map(Failure::reason)
                        .orElse(described.note());
                edges.add(new DiagramEdge(id, target, "subscription", described.filter(), null, failure));
                QueueKey dead = topic.deadLetterQueueOf(subscription);
                if (dead != null) { // from the topic, because the subscribed queue never had these messages
                    String deadLetterQueue = id(dead);
                    subscriptionsDeadLetterQueues.add(deadLetterQueue);
                    edges.add(new DiagramEdge(id, deadLetterQueue, "deadLetters", null, null, null));
                }
            }
        }

        private static DiagramNode node(String id, String kind, String name, Topic topic, @Nullable Long waiting) {
            var key = topic.key();
            return new DiagramNode(
                    id,
                    kind,
                    name,
                    key.provider().topicApi().name(),
                    key.account(),
                    key.region(),
                    key.name(),
                    null,
                    null,
                    null,
                    null,
                    waiting);
        }

        private static String id(QueueKey key) {
            return String.join("/", key.provider().queueApi().name(), key.account(), key.region(), key.name());
        }

        CompletableFuture<Diagram> diagram(String part) {
            edges.removeIf(edge -> !vertices.containsKey(edge.to())); // to a queue that was deleted
            Set<String> selected = select(part);
            Set<String> shown = selected.stream().limit(MAX_NODES).collect(Collectors.toCollection(TreeSet::new));
            List<CompletableFuture<DiagramNode>> nodes = shown.stream()
                    .map(id -> Objects.requireNonNull(vertices.get(id)).node().get())
                    .toList();
            return CompletableFuture.allOf(nodes.toArray(CompletableFuture[]::new))
                    .thenApply(counted -> new Diagram(
                            nodes.stream().map(CompletableFuture::join).toList(),
                            edges.stream()
                                    .filter(edge -> shown.contains(edge.from()) && shown.contains(edge.to()))
                                    .sorted(Comparator.comparing(DiagramEdge::from)
                                            .thenComparing(DiagramEdge::to))
                                    .toList(),
                            selected.size()));
        }

        /** The nodes whose name has a part, each followed by all that it is connected with. Unconnected ones come last. */
        private Set<String> select(String part) {
            Map<String, List<String>> neighbors = new HashMap<>();
            for (DiagramEdge edge : edges) {
                neighbors.computeIfAbsent(edge.from(), id -> new ArrayList<>()).add(edge.to());
                neighbors.computeIfAbsent(edge.to(), id -> new ArrayList<>()).add(edge.from());
            }
            Set<String> selected = new LinkedHashSet<>();
            vertices.entrySet().stream()
                    .filter(vertex ->
                            vertex.getValue().name().toLowerCase(Locale.ROOT).contains(part))
                    .map(Map.Entry::getKey)
                    .sorted(Comparator.comparing(id -> !neighbors.containsKey(id)))
                    .forEachOrdered(start -> {
                        Deque<String> next = new ArrayDeque<>(List.of(start));
                        while (!next.isEmpty()) {
                            String id = next.remove();
                            if (selected.add(id)) {
                                next.addAll(neighbors.getOrDefault(id, List.of()));
                            }
                        }
                    });
            return selected;
        }
    }
}
