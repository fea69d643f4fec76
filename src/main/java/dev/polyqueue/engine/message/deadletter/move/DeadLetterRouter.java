package dev.polyqueue.engine.message.deadletter.move;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.deadletter.DeadLetterGuard;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueLoader;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Finds out where dead letters go. A route is <em>timed</em> if its messages {@linkplain
 * DeadLetterPolicy#movesOnTimeout move on timeout}. The methods block on the database if a queue has changed.
 */
@Component
class DeadLetterRouter {

    /**
     * @param changes see {@link QueueCache#changes}
     * @param sources the queues that limit the receive count
     */
    private record Loaded(long changes, List<Queue> sources, List<DeadLetterRoute> routes) {}

    private final QueueCache queues;
    private final QueueLoader loader;
    private final DeadLetterGuard guard;
    private final Distribution distribution;
    private final Map<DeadLetterPolicy, Loaded> loaded = new ConcurrentHashMap<>();

    DeadLetterRouter(QueueCache queues, QueueLoader loader, DeadLetterGuard guard, Distribution distribution) {
        this.queues = queues;
        this.loader = loader;
        this.guard = guard;
        this.distribution = distribution;
    }

    /** Returns a consumer group's route; null if it has no limit or no target, or if the guard forbids the move. */
    @Nullable
    DeadLetterRoute from(Queue queue, ConsumerGroup consumerGroup) {
        return target(queue, consumerGroup)
                .filter(target -> guard.allows(queue, target.queue()))
                .map(target -> new DeadLetterRoute(queue, consumerGroup, target))
                .orElse(null);
    }

    private Optional<DeadLetterTarget> target(Queue queue, ConsumerGroup consumerGroup) {
        int limit = queue.maxReceiveCount(consumerGroup);
        if (limit == 0) {
            return Optional.empty();
        }
        Redrive redrive = queue.settings().redrive();
        if (redrive == null || redrive.deadLetterQueue() == null) {
            return queue.deadLetterGroup(consumerGroup)
                    .map(group -> new DeadLetterTarget(queue, group.id(), limit, null));
        }
        return queues.find(queue.key().sibling(redrive.deadLetterQueue()))
                .filter(target -> queue.mayMoveTo(target) && target.id() != queue.id())
                .map(target -> new DeadLetterTarget(
                        target, target.primary().id(), limit, queue.key().name()));
    }

    /** The timed routes of all queues. */
    List<DeadLetterRoute> timed() {
        return Stream.of(DeadLetterPolicy.values())
                .filter(DeadLetterPolicy::movesOnTimeout)
                .flatMap(this::all)
                .toList();
    }

    /** The timed routes that begin or end in any of the queues, each of them once. */
    List<DeadLetterRoute> timedTouching(List<Queue> touched) {
        List<Queue> timed = touched.stream()
                .filter(queue -> queue.deadLetterPolicy().movesOnTimeout())
                .toList();
        Set<Long> ids = timed.stream().map(Queue::id).collect(Collectors.toSet());
        Stream<DeadLetterRoute> incoming = timed.stream()
                .map(Queue::deadLetterPolicy)
                .distinct()
                .flatMap(this::betweenQueues)
                .filter(route -> ids.contains(route.target().queue().id())
                        && !ids.contains(route.source().id()));
        return Stream.concat(timed.stream().flatMap(this::own).filter(this::isOpen), incoming)
                .toList();
    }

    /** The timed routes that end in a consumer group. */
    List<DeadLetterRoute> timedInto(Queue queue, ConsumerGroup consumerGroup) {
        if (!queue.deadLetterPolicy().movesOnTimeout()) {
            return List.of();
        }
        return (consumerGroup.isDeadLetterGroup() ? own(queue) : betweenQueues(queue.deadLetterPolicy()))
                .filter(route -> route.target().consumerGroupId() == consumerGroup.id())
                .toList();
    }

    /** Returns false if {@link #timedTouching} is sure to find nothing. Never blocks. */
    boolean mayHaveTimed(Queue queue) {
        if (!queue.deadLetterPolicy().movesOnTimeout()) {
            return false;
        }
        return queue.consumerGroups().stream().anyMatch(group -> queue.maxReceiveCount(group) > 0)
                || mayHaveTimedInto(queue, queue.primary());
    }

    /** Returns false if {@link #timedInto} is sure to find nothing. Never blocks. */
    boolean mayHaveTimedInto(Queue queue, ConsumerGroup consumerGroup) {
        DeadLetterPolicy policy = queue.deadLetterPolicy();
        if (!policy.createsNewMessage()) {
            return policy.movesOnTimeout() && consumerGroup.isDeadLetterGroup();
        }
        return cached(policy)
                .map(routes -> routes.stream().anyMatch(route -> endsIn(route, queue)))
                .orElse(true);
    }

    private Stream<DeadLetterRoute> own(Queue queue) {
        return queue.consumerGroups().stream()
                .map(consumerGroup -> from(queue, consumerGroup))
                .filter(Objects::nonNull);
    }

    /** Of the timed routes, only those that create new messages lead to another queue. */
    private Stream<DeadLetterRoute> betweenQueues(DeadLetterPolicy policy) {
        return policy.createsNewMessage() ? all(policy) : Stream.empty();
    }

    private static boolean endsIn(DeadLetterRoute route, Queue queue) {
        return route.target().queue().id() == queue.id();
    }

    /** Whether neither end is on a Citus worker that is down. Using the route would then stop the other end too. */
    boolean isOpen(DeadLetterRoute route) {
        return distribution.isReachable(route.source().id())
                && distribution.isReachable(route.target().queue().id());
    }

    private Stream<DeadLetterRoute> all(DeadLetterPolicy policy) {
        return cached(policy).orElseGet(() -> load(policy)).stream().filter(this::isOpen);
    }

    @EventListener(DatabaseReplacedEvent.class)
    void clear() {
        loaded.clear();
    }

    private Optional<List<DeadLetterRoute>> cached(DeadLetterPolicy policy) {
        return Optional.ofNullable(loaded.get(policy))
                .filter(known -> known.changes == queues.changes(policy))
                .map(Loaded::routes);
    }

    private List<DeadLetterRoute> load(DeadLetterPolicy policy) {
        long changes = queues.changes(policy);
        Loaded before = loaded.get(policy);
        List<Queue> sources = loader.withReceiveLimit(policy, before == null ? List.of() : before.sources);
        List<DeadLetterRoute> routes = sources.stream().flatMap(this::own).toList();
        loaded.put(policy, new Loaded(changes, sources, routes));
        return routes;
    }
}
