package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Claims, settles and counts stored messages. Calls return immediately, and futures fail with an
 * {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
 *
 * <p>These operations are apart from {@link MessageStore} because the test tools decorate them, to deliver messages
 * twice or out of order.
 */
public interface DeliveryStore {

    /**
     * Runs a claim when its turn comes, and only then asks for its request. The claim is committed before its messages
     * are delivered.
     */
    void claim(Claim claim);

    /** Deletes messages. The listener gets the results before the future completes. */
    CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, WriteListener<List<Settled>> listener);

    /** Changes how long messages are hidden. The listener gets the results before the future completes. */
    CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, WriteListener<List<Settled>> listener);

    /** Counts the messages of a channel, or of the whole consumer group if the channel is null. */
    CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel);

    /** Counts the messages in flight. Unlike that of {@link #count}, the result is never cached. */
    CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup consumerGroup);
}
