package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Claims, settles and counts stored messages. Counts block. Other calls return immediately, and their futures fail with
 * an {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
 *
 * <p>An {@code onCommit} callback reports a result to observers. It runs before the future completes, in
 * {@linkplain dev.polyqueue.engine.transaction.CommitOrder commit order}, and must not use the database.
 *
 * <p>These operations are apart from {@link MessageStore} because the test tools decorate them, to deliver messages
 * twice or out of order. {@code engine.message.batch.DatabaseMessageStore} implements both.
 */
public interface DeliveryStore {

    /**
     * Claims messages. They are hidden from other receivers, on the database's disk, when the future completes.
     *
     * @param request asked when the claim's turn comes, and again if it is retried, so that it serves those who are
     *     waiting at that moment. It returns null if all have left
     */
    CompletableFuture<ClaimResult> claim(
            Queue queue,
            ConsumerGroup consumerGroup,
            Supplier<@Nullable ClaimRequest> request,
            Consumer<ClaimResult> onCommit);

    /** Deletes messages. */
    CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, Consumer<List<Settled>> onCommit);

    /**
     * Changes how long messages are hidden. The future of a {@linkplain VisibilityChange#takeBack(Receipt) take-back}
     * outlasts an outage of the database.
     */
    CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> onCommit);

    /** Counts each consumer group's messages: those of a channel, or all if the channel is null. */
    List<MessageCounts> count(Queue queue, List<ConsumerGroup> consumerGroups, @Nullable Channel channel);

    /** Counts the messages of each queue's primary consumer group. */
    List<MessageCounts> countQueues(List<Queue> queues);

    /** Counts the messages in flight. Unlike that of {@link #count}, the result is never cached. */
    long countInFlight(Queue queue, ConsumerGroup consumerGroup);
}
