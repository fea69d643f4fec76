package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores and moves messages; {@link DeliveryStore} claims and settles them. Calls return immediately, and futures fail
 * with an {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
 */
public interface MessageStore {

    /**
     * Stores the messages in the given order, all or none. They are durable when the future completes. Fails with
     * {@link dev.polyqueue.engine.QueueChangedException} if one of the queues is outdated.
     *
     * @param queues the queues of the messages, and any others that must be up to date; at least one
     * @param joint a further write for the same transaction, or null. If it is refused, the result is empty and
     *     {@code onCommit} is not called
     * @param onCommit see {@link DeliveryStore}
     */
    CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            Consumer<List<SentMessage>> onCommit);

    /** Repeats an earlier receive of a FIFO queue if there was one with the same attempt ID. */
    CompletableFuture<Attempt> repeatAttempt(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis);

    /** Remembers for five minutes which messages a receive of a FIFO queue returned. */
    CompletableFuture<Boolean> rememberAttempt(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts);

    /**
     * Confirms those of the deliveries that {@linkplain dev.polyqueue.engine.message.ClaimTrace#unconfirmed need it}.
     * Hand them out when the future completes, so that what follows the receive meets neither the confirmation's locks
     * nor an unconfirmed message. It never fails: without a confirmation, other servers only move dead letters later.
     *
     * @param spareMillis how much of the visibility timeout the wait may use up. If the commit stalls, the future
     *     completes after that time, or after a few seconds at most, and the confirmation goes on
     */
    CompletableFuture<?> confirm(Queue queue, List<Delivery> deliveries, long spareMillis);

    /** See {@code MessageService.recordFailure}. */
    CompletableFuture<?> recordFailure(Queue queue, List<Receipt> receipts, String error);

    /** Completes when all sends, deletions and visibility changes requested for a queue so far have ended. */
    CompletableFuture<?> awaitWrites(Queue queue);

    /** See {@code MessageQueryService.newestId}. */
    long newestId(Queue queue, List<Channel> channels);

    /**
     * Deletes some messages of the given channels from the given consumer groups, and reports them to the observer.
     * Completes with whether any may be left.
     *
     * @param newestId messages with a higher ID stay
     */
    CompletableFuture<Boolean> purgeSome(
            Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels, long newestId);

    /** See {@code MessageService.moveDueDeadLetters}. */
    CompletableFuture<Integer> moveDueDeadLetters(Queue queue);

    /**
     * Finds when the next message in each window becomes visible, in epoch milliseconds; {@link Long#MAX_VALUE} if none
     * does. On Citus, a call for several queues blocks, and also returns that value for queues whose worker is down.
     */
    CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows);

    /** Checks that messages can be stored: completes when all writer threads of one node have committed a write. */
    CompletableFuture<?> probe();
}
