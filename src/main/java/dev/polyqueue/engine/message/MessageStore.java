package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores and moves messages; {@link DeliveryStore} claims and settles them. Calls return immediately, and futures fail
 * with an {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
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

    /** Repeats an earlier receive of a FIFO queue if there was one with the same attempt id. */
    CompletableFuture<Attempt> repeat(Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis);

    /** Remembers for five minutes which messages a receive of a FIFO queue returned. */
    CompletableFuture<Boolean> remember(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts);

    /** Completes when the sends, deletions and changes of visibility have ended that were requested for a queue so far. */
    CompletableFuture<?> awaitWrites(Queue queue);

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

    /** Checks that messages can be stored: completes when each writer thread has committed a write. */
    CompletableFuture<?> probe();
}
