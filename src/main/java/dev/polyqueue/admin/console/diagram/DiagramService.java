package dev.polyqueue.admin.console.diagram;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.admin.console.delivery.PushFailureTracker;
import dev.polyqueue.admin.console.function.FailureView;
import dev.polyqueue.admin.console.function.FunctionCatalog;
import dev.polyqueue.admin.console.function.MappingView;
import dev.polyqueue.admin.console.queue.QueueCountCache;
import dev.polyqueue.admin.console.queue.QueueOrder;
import dev.polyqueue.admin.console.queue.QueueView;
import dev.polyqueue.admin.console.topic.TopicApiRegistry;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Builds the diagram from the queues, consumer groups, topics, subscriptions and mappings of all APIs. */
@Service
@ConditionalOnConsole
class DiagramService {
    private static final int MAX_TOPICS = 1_000;
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(1);

    private final QueueCatalog catalog;
    private final QueueService queues;
    private final QueueCountCache counts;
    private final TopicService topics;
    private final TopicApiRegistry topicApis;
    private final PushFailureTracker failures;
    private final FunctionCatalog functions;
    private final DefinitionLimit limit;
    private final ApiRegistry apis;
    private final ClockRegistry clocks;

    DiagramService(
            QueueCatalog catalog,
            QueueService queues,
            QueueCountCache counts,
            TopicService topics,
            TopicApiRegistry topicApis,
            PushFailureTracker failures,
            FunctionCatalog functions,
            DefinitionLimit limit,
            ApiRegistry apis,
            ClockRegistry clocks) {
        this.catalog = catalog;
        this.queues = queues;
        this.counts = counts;
        this.topics = topics;
        this.topicApis = topicApis;
        this.failures = failures;
        this.functions = functions;
        this.limit = limit;
        this.apis = apis;
        this.clocks = clocks;
    }

    Diagram diagram(String search, @Nullable String account) {
        AccountFilter accounts = AccountFilter.of(account, apis);
        limit.checkTopicsLoadable(accounts.names()); // the edges keep all filters
        Map<Long, Depth> depths = counts.latest();
        Stream<Entry> shown = catalog.paced(accounts).stream();
        DiagramGraph graph = new DiagramGraph(new QueueLookup(queues));
        Collection<Entry> entries =
                counts.sorted(shown, QueueOrder.WORST, depths).values();
        entries.forEach(entry -> addQueue(graph, entry, depths.get(entry.queue().id())));
        entries.forEach(entry -> addDestinations(graph, entry.queue()));
        functions.mappings(queue -> graph.hasNode(id(queue))).forEach(mapping -> addMapping(graph, mapping));
        List<Topic> found = topics.search(accounts.names(), "", MAX_TOPICS);
        Map<Long, Long> waiting = topics.messageCounts(found);
        found.forEach(topic -> addTopic(graph, topic, waiting));
        return graph.diagram(search, groups -> counts.ofGroups(groups, COUNT_TIMEOUT));
    }

    private void addQueue(DiagramGraph graph, Entry entry, @Nullable Depth depth) {
        Queue queue = entry.queue();
        String id = id(queue.key());
        graph.addNode(id, entry.name(), () -> {
            QueueView view = QueueView.of(entry, depth, counts, catalog);
            return DiagramNode.ofQueue(id, view, graph.getsDeadLetters(id));
        });
        addConsumerGroups(graph, entry, depth != null && depth.deadLetters() > 0);
    }

    private void addDestinations(DiagramGraph graph, Queue queue) {
        String id = id(queue.key());
        Redrive redrive = queue.settings().redrive();
        if (redrive != null && redrive.deadLetterQueue() != null) {
            QueueKey target = queue.key().sibling(redrive.deadLetterQueue());
            addEdgeTo(graph, target, to -> DiagramEdge.deadLetters(id, to, redrive.maxReceiveCount()));
        }
        for (Forwarding forwarding : Forwarding.values()) {
            forwarding
                    .target(queue)
                    .ifPresent(target -> addEdgeTo(graph, target, to -> DiagramEdge.forwarding(id, to, forwarding)));
        }
    }

    /** The only consumer group of a queue gets no node of its own. A dead-letter group gets one if it is in use. */
    private void addConsumerGroups(DiagramGraph graph, Entry entry, boolean hasDeadLetters) {
        Queue queue = entry.queue();
        String queueId = id(queue.key());
        boolean hasSeveral = queue.consumerGroups().size() > 1;
        for (ConsumerGroup group : queue.consumerGroups()) {
            String source = queueId;
            if (hasSeveral && apis.of(queue) instanceof ConsumerGroupActions actions) {
                source = addGroupNode(graph, queue, group, actions.groupName(queue, group));
                graph.addEdge(DiagramEdge.consumerGroup(queueId, source, group.filter()));
            }
            int maxReceiveCount = queue.maxReceiveCount(group);
            ConsumerGroup deadLetters = queue.deadLetterGroup(group).orElse(null);
            if (deadLetters != null && (maxReceiveCount > 0 || hasDeadLetters)) {
                String target =
                        addGroupNode(graph, queue, deadLetters, apis.of(queue).deadLetterQueueName(queue, group));
                graph.addEdge(DiagramEdge.deadLetters(source, target, maxReceiveCount > 0 ? maxReceiveCount : null));
            }
        }
    }

    /** Returns the ID of the node. */
    private String addGroupNode(DiagramGraph graph, Queue queue, ConsumerGroup group, String name) {
        String id = id(queue.key()) + "/" + group.name();
        graph.addGroupNode(id, name, new QueueCountCache.Group(queue, group));
        return id;
    }

    private void addMapping(DiagramGraph graph, EventSourceMapping mapping) {
        MappingView view = functions.describe(mapping);
        String target = add(
                graph,
                DiagramNode.ofFunction(id(mapping.function()), view.function(), mapping.queue(), view.endpoint()));
        DiagramEdge edge = DiagramEdge.mapping(id(mapping.queue()), target, view);
        FailureView failure = view.failure();
        if (failure != null && !failure.recovered()) {
            Instant now = Instant.ofEpochMilli(clocks.now(mapping.queue().account()));
            edge = edge.withFailure(
                    failure.reason(), Duration.between(failure.time(), now).toSeconds());
        }
        graph.addEdge(edge);
    }

    /** @param waiting the number of undelivered messages, by topic ID */
    private void addTopic(DiagramGraph graph, Topic topic, Map<Long, Long> waiting) {
        String id = "topic/" + topic.id();
        graph.addNode(
                id,
                topic.key().name(),
                () -> DiagramNode.ofTopic(id, topic.key(), waiting.getOrDefault(topic.id(), 0L)));
        topicApis
                .of(topic)
                .subscriptions(topic)
                .forEach(subscription -> addSubscription(graph, id, topic, subscription));
    }

    private void addSubscription(DiagramGraph graph, String topicId, Topic topic, Subscription subscription) {
        SubscriptionDescription described = topicApis.of(topic).describe(topic, subscription);
        QueueKey queue = topic.queueOf(subscription);
        String endpointId = topicId + "/" + subscription.id();
        Failure failure = failures.latestFailure(topic, subscription).orElse(null);
        Function<String, DiagramEdge> edge = to -> {
            DiagramEdge plain = DiagramEdge.subscription(topicId, to, described.filter(), described.note());
            return failure == null
                    ? plain
                    : plain.withFailure(failure.reason(), failure.age().toSeconds());
        };
        if (queue == null) {
            graph.addEdge(edge.apply(add(graph, subscriber(endpointId, topic, described.endpoint()))));
        } else {
            addEdgeTo(graph, queue, edge);
        }
        QueueKey deadLetterQueue = topic.deadLetterQueueOf(subscription);
        if (deadLetterQueue != null) { // starts at the topic, because the subscribed queue never had these messages
            addEdgeTo(graph, deadLetterQueue, to -> DiagramEdge.deadLetters(topicId, to, null));
        }
    }

    /** A queue without a node was deleted, which the edge must say, or belongs to an account that is not shown. */
    private void addEdgeTo(DiagramGraph graph, QueueKey queue, Function<String, DiagramEdge> edge) {
        if (graph.hasNode(id(queue)) || graph.exists(queue)) {
            graph.addEdge(edge.apply(id(queue)));
        } else {
            String missing = add(graph, DiagramNode.ofMissingQueue("missing/" + id(queue), queue));
            graph.addEdge(edge.apply(missing).withFailure("The queue does not exist, so it gets no messages", null));
        }
    }

    /** A function is found by its name alone, in the topic's account and region (Lambda contract section 5). */
    private DiagramNode subscriber(String endpointId, Topic topic, String address) {
        return FunctionArn.parse(address)
                .map(arn -> new FunctionKey(topic.key().account(), topic.key().region(), arn.name()))
                .map(key -> DiagramNode.ofFunction(id(key), key.name(), topic.key(), functions.endpoint(key)))
                .orElseGet(() -> DiagramNode.ofEndpoint(endpointId, address, topic.key()));
    }

    /** Adds a node that has nothing to count, and returns its ID. */
    private static String add(DiagramGraph graph, DiagramNode node) {
        graph.addNode(node.id(), node.name(), () -> node);
        return node.id();
    }

    private static String id(FunctionKey key) {
        return String.join("/", "function", key.account(), key.region(), key.name());
    }

    private static String id(QueueKey key) {
        return String.join("/", key.provider().queueApi().name(), key.account(), key.region(), key.name());
    }
}
