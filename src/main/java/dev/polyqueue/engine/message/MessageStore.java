package dev.polyqueue.engine.message;

import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores messages and deliveries. Calls return immediately; concurrent calls are merged into batches. Futures fail with
 * {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
 *
 * <p>A call that changes messages passes its result to a {@link WriteListener} before its future completes. The test tools put a store of their own in front of the real one.
 */
public interface MessageStore {

    /**
     * Stores the messages in the given order, all or none; they are durable when the future completes. Fails with
     * {@link dev.polyqueue.engine.QueueChangedException} if one of the given queues is outdated.
     *
     * @param queues at least one: those of the messages, and any others that must be up to date
     * @param joint what else the transaction writes, or null. If that is refused, the result is empty and not reported
     */
    CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            WriteListener<List<SentMessage>> listener);

    /** Runs a claim when its turn comes, and asks for its request only then. What it takes is durable before it is delivered. */
    void claim(Claim claim);

    /** Repeats an earlier receive of a FIFO queue if there was one with the same attempt id. */
    CompletableFuture<Attempt> repeat(Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis);

    /** Remembers for five minutes which messages a receive of a FIFO queue returned. */
    CompletableFuture<Boolean> remember(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts);

    CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, WriteListener<List<Settled>> listener);

    CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, WriteListener<List<Settled>> listener);

    /** Completes when the sends, deletions and changes of visibility have ended that were requested for a queue so far. */
    CompletableFuture<?> awaitWrites(Queue queue);

    /** The visible messages that a receive would find first, in the same order. Changes nothing. */
    CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup consumerGroup, int limit);

    /** The messages of a consumer group, in the order of sending. */
    CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup consumerGroup, Browse browse);

    /** Counts the messages of a channel, or of the whole group if null. */
    CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel);

    /** As {@link MessageService#countInFlight}. */
    CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup consumerGroup);

    /** The size of a channel, or of the whole group if null, as in {@link MessageService#size}. */
    CompletableFuture<Long> size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel);

    /** The names of the channels that have messages, in code point order. */
    CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup consumerGroup);

    /** Deletes the messages of the given channels from the given groups. */
    CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels);

    /**
     * Moves visible messages that have reached the maximum receive count to the dead-letter group; completes with their
     * number.
     */
    CompletableFuture<Integer> deadLetter(
            Queue queue, ConsumerGroup consumerGroup, ConsumerGroup deadLetterGroup, int maxReceiveCount);

    /**
     * Moves the dead letters that are due to leave a queue or to arrive in it, if its dialect has
     * {@link dev.polyqueue.engine.queue.Dialect#deadLettersOnTimeout}; completes with their number. Claims, peeks and counts do that
     * by themselves.
     */
    CompletableFuture<Integer> moveDueDeadLetters(Queue queue);

    /**
     * When the next delivery in each window becomes visible, in epoch milliseconds; {@link Long#MAX_VALUE} if none does.
     * On Citus, a call for several queues blocks, and gives that value also for the queues of a worker that is down.
     */
    CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows);
}
