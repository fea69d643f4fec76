package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.deadletter.move.DueDeadLetterService;
import dev.polyqueue.engine.message.search.ChannelListRepository.Page;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Reads and counts messages without receiving them. Calls block for the database, so requests make them in the read
 * pool. Peeks, counts and channel lists first move the queue's due dead letters, so they cannot join a transaction.
 */
@Service
public class MessageQueryService {

    /** Browsing returns the first message whatever its size, so it needs room for the largest. */
    private static final long MIN_BROWSE_BYTES = 1 << 20;

    private final MessageQueryRepository repository;
    private final CountCache counts;
    private final ChannelListService channels;
    private final DueDeadLetterService deadLetters;
    private final TransactionRunner transactions;
    /** The number of browses that can run at once. They share the memory. */
    private final int browseShares;

    private final MemoryBudget memory;
    private final ClockRegistry clocks;

    MessageQueryService(
            MessageQueryRepository repository,
            CountCache counts,
            ChannelListService channels,
            DueDeadLetterService deadLetters,
            TransactionRunner transactions,
            WorkerPool readPool,
            MemoryBudget memory,
            ClockRegistry clocks) {
        this.repository = repository;
        this.counts = counts;
        this.channels = channels;
        this.deadLetters = deadLetters;
        this.transactions = transactions;
        this.browseShares = readPool.threads();
        this.memory = memory;
        this.clocks = clocks;
    }

    /** Returns the visible messages that a receive would find first, in the same order. */
    public List<FoundMessage> peek(Queue queue, ConsumerGroup consumerGroup, int limit) {
        moveDueDeadLetters(List.of(queue));
        long now = clocks.now(queue.account());
        return transactions.call(() -> repository.peek(queue, consumerGroup.id(), now, queue.expiredUntil(now), limit));
    }

    /**
     * Returns messages in the order of sending, from one snapshot of the queue. Fails with an overload if the memory
     * budget has no room for the largest message.
     */
    @Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public List<FoundMessage> browse(Queue queue, ConsumerGroup consumerGroup, Browse browse) {
        long now = clocks.now(queue.account());
        long readable = memory.readable();
        if (readable < MIN_BROWSE_BYTES) {
            throw new OverloadedException();
        }
        long bytes = Math.min(browse.bytes(), readable / browseShares);
        Browse affordable = new Browse(browse.inFlight(), browse.delayed(), browse.limit(), bytes);
        return repository.browse(queue, consumerGroup.id(), affordable, now, queue.expiredUntil(now));
    }

    /** The query behind {@link MessageService#counts}, which callers should use instead. */
    public List<MessageCounts> count(Queue queue, List<ConsumerGroup> consumerGroups, @Nullable Channel channel) {
        moveDueDeadLetters(List.of(queue));
        return consumerGroups.stream()
                .map(consumerGroup -> counts.count(queue, consumerGroup, channel))
                .toList();
    }

    /** The query behind {@link MessageService#countQueues}, which callers should use instead. */
    public List<MessageCounts> countQueues(List<Queue> queues) {
        moveDueDeadLetters(queues);
        return counts.countQueues(queues);
    }

    /** The query behind {@link MessageService#countInFlight}, which callers should use instead. */
    public long countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        return counts.countInFlight(queue, consumerGroup);
    }

    /**
     * Returns the size of a channel, or of the whole consumer group if the channel is null: the bytes of the bodies,
     * and of the names and values of the user attributes. It goes with a count, which has moved the dead letters.
     */
    public long size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return counts.size(queue, consumerGroup, channel);
    }

    /**
     * Returns the names of the channels that have messages, in code point order.
     *
     * @param only the only name to return, or null for any
     * @param after the last name of the previous page; empty for the first page
     */
    public List<String> channels(
            Queue queue, ConsumerGroup consumerGroup, @Nullable String only, String after, int limit) {
        moveDueDeadLetters(List.of(queue));
        long sentAfter = queue.expiredUntil(clocks.now(queue.account()));
        if (only == null && !queue.isFifo()) {
            return channels.list(new Page(queue.id(), consumerGroup.id(), after, limit, sentAfter));
        }
        return transactions.call(() -> repository.channels(queue, consumerGroup.id(), only, after, limit, sentAfter));
    }

    /**
     * Returns an ID that no stored message of the given channels exceeds. It is read rather than generated, because
     * another server's IDs can be slightly ahead.
     */
    @Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public long newestId(Queue queue, List<Channel> channels) {
        return repository.newestId(queue, channels);
    }

    /** May wait for the writer, which could in turn be waiting for the connection that a transaction holds. */
    private void moveDueDeadLetters(List<Queue> queues) {
        Assert.state(
                !TransactionSynchronizationManager.isActualTransactionActive(), "This read cannot join a transaction");
        Futures.await(deadLetters.moveDue(queues));
    }
}
