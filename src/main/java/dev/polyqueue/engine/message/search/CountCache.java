package dev.polyqueue.engine.message.search;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Counts the deliveries of a consumer group and their size. A small consumer group is counted on every request, so that
 * changes show immediately. The count of a large one is cached for 50 times as long as it took, at least a second, so
 * that counting takes no more than 2% of a processor. Simultaneous requests share one count.
 */
@Service
class CountCache {

    private static final Pacing COUNT_PACING = Pacing.times(50).atLeast(Duration.ofSeconds(1));
    private static final long LARGE_GROUP = 20_000;
    private static final int MAX_COUNTS = 10_000;

    private enum Scope {
        IN_FLIGHT,
        ALL,
        ALL_WITH_SIZE
    }

    private record Key(int consumerGroupId, @Nullable Channel channel, Scope scope) {}

    /** @param size bytes, -1 if not asked for */
    private record Count(String account, MessageCounts counts, long size, long validUntil) {
        boolean large() {
            return counts.visible() + counts.inFlight() + counts.delayed() > LARGE_GROUP;
        }
    }

    private final MessageQueryRepository repository;
    private final TransactionExecutor longTransactions;
    private final Clocks clocks;
    private final Map<Key, Count> counts = Caffeine.newBuilder()
            .maximumSize(MAX_COUNTS)
            .executor(Runnable::run)
            .<Key, Count>build()
            .asMap();
    private final Map<Key, CompletableFuture<Count>> waiting = new ConcurrentHashMap<>();

    CountCache(MessageQueryRepository repository, TransactionExecutor longTransactions, Clocks clocks) {
        this.repository = repository;
        this.longTransactions = longTransactions;
        this.clocks = clocks;
        clocks.onChange(changed -> counts.values().removeIf(count -> changed.test(count.account)));
    }

    CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return find(queue, new Key(consumerGroup.id(), channel, Scope.ALL)).thenApply(Count::counts);
    }

    /** Never cached: an old count would hide the messages that were received since. */
    CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        boolean ownBucket = !queue.isFifo() && queue.settings().bucketing() == Bucketing.NONE;
        return recount(queue, new Key(consumerGroup.id(), null, ownBucket ? Scope.IN_FLIGHT : Scope.ALL))
                .thenApply(count -> count.counts.inFlight());
    }

    CompletableFuture<Long> size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return find(queue, new Key(consumerGroup.id(), channel, Scope.ALL_WITH_SIZE))
                .thenApply(Count::size);
    }

    private CompletableFuture<Count> find(Queue queue, Key key) {
        Count known = counts.get(key);
        if (known != null && known.large() && System.nanoTime() - known.validUntil < 0) {
            return CompletableFuture.completedFuture(known);
        }
        return recount(queue, key);
    }

    private CompletableFuture<Count> recount(Queue queue, Key key) {
        CompletableFuture<Count> count = waiting.computeIfAbsent(
                key,
                missing -> longTransactions.submit(() -> {
                    waiting.remove(missing); // later requests may follow a change and need a new count
                    return count(queue, missing);
                }));
        return count.whenComplete((done, failure) -> {
            if (failure != null) {
                waiting.remove(key, count); // the query may have failed before it began
            }
        });
    }

    private Count count(Queue queue, Key key) {
        @Nullable Count before = counts.get(key);
        long startedAt = System.nanoTime();
        long now = clocks.now(queue.account());
        long expired = Math.max(1, queue.expiredUntil(now));
        // Excluding expired messages needs more than the index, so it is done for small consumer groups only.
        boolean exact = before == null || !before.large();
        MessageCounts counted = key.scope == Scope.IN_FLIGHT
                ? new MessageCounts(0, repository.countInFlight(queue.id(), key.consumerGroupId, now, expired), 0)
                : repository.count(queue, key.consumerGroupId, key.channel, now, exact ? expired : 0);
        long size = key.scope == Scope.ALL_WITH_SIZE
                ? repository.size(queue.id(), key.consumerGroupId, key.channel, expired)
                : -1;
        long validUntil = COUNT_PACING.nextRunAt(startedAt, System.nanoTime());
        Count count = new Count(queue.account(), counted, size, validUntil);
        counts.put(key, count);
        return count;
    }
}
