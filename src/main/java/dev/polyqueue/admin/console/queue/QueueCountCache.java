package dev.polyqueue.admin.console.queue;

import dev.polyqueue.admin.console.activity.LastHour;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.admin.console.queue.QueueOrder.Position;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.metrics.DepthCache;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounter;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The message counts of all queues. Counting a million messages is slow, so requests wait only briefly and then use the
 * previous counts. The counts run in the read pool, so callers must not. */
@Component
@ConditionalOnConsole
public final class QueueCountCache {

    private static final FailureLog failures = new FailureLog(QueueCountCache.class);

    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = Duration.ofMillis(100);

    /** A consumer group to count. */
    public record Group(Queue queue, ConsumerGroup consumerGroup) {}

    private record CountKey(int consumerGroupId) {}

    private final DepthCache depths;
    private final MessageService messages;
    private final MessageEventCounter events;
    private final LastHour lastHour;
    private final PollTracker polls;
    private final ReceiverRegistry receivers;
    private final ClockRegistry clocks;
    private final WorkerPool readPool;
    private CompletableFuture<Map<Long, Depth>> running = CompletableFuture.completedFuture(Map.of());
    private Deadline runningDeadline = Deadline.after(Duration.ZERO);
    private volatile @Nullable Snapshot counted;
    private volatile Map<Long, Depth> latest = Map.of();

    QueueCountCache(
            DepthCache depths,
            MessageService messages,
            MessageEventCounter events,
            LastHour lastHour,
            PollTracker polls,
            ReceiverRegistry receivers,
            ClockRegistry clocks,
            WorkerPool readPool) {
        this.depths = depths;
        this.messages = messages;
        this.events = events;
        this.lastHour = lastHour;
        this.polls = polls;
        this.receivers = receivers;
        this.clocks = clocks;
        this.readPool = readPool;
    }

    /** The latest counts by queue ID. New queues may be missing. */
    public Map<Long, Depth> latest() {
        CompletableFuture<Map<Long, Depth>> count;
        Deadline deadline;
        synchronized (this) {
            if (running.isDone()) {
                running = readPool.submit(this::count);
                failures.watch(running, "Cannot count messages for the console"); // it may outlast every caller
                runningDeadline = Deadline.after(MAX_WAIT);
            }
            count = running;
            deadline = runningDeadline;
        }
        return poll(count, deadline).orElse(latest);
    }

    private Map<Long, Depth> count() {
        Snapshot snapshot = depths.snapshot(MAX_AGE).orElse(null);
        if (snapshot != null && snapshot != counted) {
            counted = snapshot;
            latest = snapshot.depths().stream().collect(Collectors.toMap(Depth::queueId, depth -> depth));
        }
        return latest;
    }

    /** The age of the {@link #latest} counts; null if there are none yet. */
    @Nullable
    Long secondsSinceCount() {
        Snapshot snapshot = counted;
        return snapshot == null
                ? null
                : Duration.ofMillis(clocks.service().now() - snapshot.at()).toSeconds();
    }

    /** Sorts queues by the given counts. */
    public NavigableMap<Position, Entry> sorted(Stream<Entry> entries, QueueOrder order, Map<Long, Depth> counted) {
        long now = clocks.service().now();
        NavigableMap<Position, Entry> sorted = new TreeMap<>();
        entries.forEach(entry -> {
            long id = entry.queue().id();
            sorted.put(order.position(entry, counted.get(id), events(Event.DROPPED, id), now), entry);
        });
        return sorted;
    }

    /** The number of events of one kind in a queue since this server started. */
    long events(Event event, long queueId) {
        return events.count(event, queueId);
    }

    /** A queue's traffic per minute; null if this server has never sent or deleted a message of it. */
    LastHour.@Nullable Minutes lastHour(long queueId) {
        return events(Event.SENT, queueId) + events(Event.DELETED, queueId) == 0 ? null : lastHour.of(queueId);
    }

    /** How long ago this server was last asked for a queue's messages: 0 during a long poll, and null if never. */
    @Nullable
    Long secondsSincePoll(Queue queue) {
        boolean isWaitedFor = receivers.waiting(queue).stream()
                .anyMatch(request -> request.caller().isConnected());
        return isWaitedFor ? Long.valueOf(0) : polls.secondsSincePoll(queue.id());
    }

    /**
     * Counts the messages of consumer groups, by their IDs. Leaves out those that are not counted within the timeout.
     */
    public Map<Integer, MessageCounts> ofGroups(List<Group> groups, Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        Map<Integer, MessageCounts> found = new HashMap<>();
        // One at a time, so that a large diagram does not fill the read pool.
        for (Group group : groups) {
            int id = group.consumerGroup.id();
            Optional<MessageCounts> counts = poll(
                    readPool.submitShared(new CountKey(id), () -> messages.counts(group.queue, group.consumerGroup)),
                    deadline);
            if (counts.isEmpty()) {
                break;
            }
            found.put(id, counts.get());
        }
        return found;
    }

    /** Empty if the count is late, or if the read pool is full. */
    private static <T> Optional<T> poll(CompletableFuture<T> count, Deadline deadline) {
        try {
            return Futures.poll(count, deadline);
        } catch (OverloadedException _) {
            return Optional.empty();
        }
    }
}
