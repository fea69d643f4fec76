package dev.polyqueue.engine.message.search;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.concurrent.Locks;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Counts the deliveries of a consumer group and their size. A small consumer group is counted on every request, so that
 * changes show immediately. The count of a large one is cached, and {@linkplain Pacing paced} so that counting
 * normally takes no more than 2% of a processor. Simultaneous requests share one count. While a large
 * consumer group is counted again, other requests get its previous count, so that they do not fill the read pool.
 */
@Service
class CountCache {

    static final Pacing COUNT_PACING = Pacing.times(50).atLeast(Duration.ofSeconds(1));
    static final long LARGE_GROUP = 20_000;
    private static final int MAX_COUNTS = 10_000;

    private enum Scope {
        IN_FLIGHT,
        ALL,
        ALL_WITH_SIZE
    }

    private record Key(int consumerGroupId, @Nullable Channel channel, Scope scope) {}

    /**
     * @param size bytes, -1 if not asked for
     * @param startedAt a value of {@link System#nanoTime}, like {@code validUntil}
     */
    private record Count(MessageCounts counts, long size, long startedAt, long validUntil) {
        boolean large() {
            return counts.visible() + counts.inFlight() + counts.delayed() > LARGE_GROUP;
        }
    }

    /** The latest count for a key, and the lock that lets only one request count it at a time. */
    private static final class Counter {

        private final String account;
        private final ReentrantLock lock = new ReentrantLock(true);
        private volatile @Nullable Count latest;

        Counter(String account) {
            this.account = account;
        }
    }

    private final MessageQueryRepository repository;
    private final TransactionRunner transactions;
    private final Duration maxWait;
    private final ClockRegistry clocks;
    private final Map<Key, Counter> counters = Caffeine.newBuilder()
            .maximumSize(MAX_COUNTS)
            .executor(Runnable::run)
            .<Key, Counter>build()
            .asMap();

    CountCache(
            MessageQueryRepository repository,
            PlatformTransactionManager manager,
            DatabaseTimeouts timeouts,
            ClockRegistry clocks) {
        this.repository = repository;
        this.transactions = TransactionRunner.forWholeQueue(manager, timeouts);
        this.maxWait = timeouts.request();
        this.clocks = clocks;
        clocks.onChange(changed -> counters.values().removeIf(counter -> changed.test(counter.account)));
    }

    @EventListener(DatabaseReplacedEvent.class)
    void clear() {
        counters.clear();
    }

    MessageCounts count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return find(queue, new Key(consumerGroup.id(), channel, Scope.ALL), true).counts;
    }

    /** Counts the primary consumer groups in one transaction. */
    List<MessageCounts> countQueues(List<Queue> queues) {
        return transactions.call(() -> queues.stream()
                .map(queue -> count(queue, queue.primary(), null))
                .toList());
    }

    /** Never cached: an old count would hide the messages that were received since. */
    long countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        boolean ownBucket = !queue.isFifo() && queue.settings().bucketing() == Bucketing.RECEIVE_STATE;
        return find(queue, new Key(consumerGroup.id(), null, ownBucket ? Scope.IN_FLIGHT : Scope.ALL), false)
                .counts
                .inFlight();
    }

    long size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return find(queue, new Key(consumerGroup.id(), channel, Scope.ALL_WITH_SIZE), true).size;
    }

    private Count find(Queue queue, Key key, boolean mayBeCached) {
        long askedAt = System.nanoTime();
        Predicate<Count> isUsable = count ->
                count.startedAt - askedAt > 0 || mayBeCached && count.large() && askedAt - count.validUntil < 0;
        Counter counter = counters.computeIfAbsent(key, _ -> new Counter(queue.account()));
        Count known = counter.latest;
        if (known != null && (isUsable.test(known) || (mayBeCached && known.large() && counter.lock.isLocked()))) {
            return known;
        }
        return Locks.holding(counter.lock, maxWait, () -> {
            Count before = counter.latest;
            if (before != null && isUsable.test(before)) {
                return before;
            }
            Count count = transactions.call(() -> count(queue, key, before));
            counter.latest = count;
            return count;
        });
    }

    private Count count(Queue queue, Key key, @Nullable Count before) {
        long startedAt = System.nanoTime();
        long now = clocks.now(queue.account());
        long expired = Math.max(1, queue.expiredUntil(now));
        // Excluding expired messages needs more than the index, so it is done for small consumer groups only.
        boolean exact = before == null || !before.large();
        MessageCounts counted = key.scope == Scope.IN_FLIGHT
                ? new MessageCounts(0, repository.countInFlight(queue.id(), key.consumerGroupId, now, expired), 0)
                : repository.count(queue, key.consumerGroupId, key.channel, now, exact ? expired : 0);
        long size = key.scope == Scope.ALL_WITH_SIZE
                ? repository.size(queue, key.consumerGroupId, key.channel, expired)
                : -1;
        long validUntil = COUNT_PACING.nextRunAt(startedAt, System.nanoTime());
        return new Count(counted, size, startedAt, validUntil);
    }
}
