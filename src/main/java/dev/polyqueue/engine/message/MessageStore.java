package dev.polyqueue.engine.message;

import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Messages.SentMessage;
import dev.polyqueue.engine.message.Messages.Shipment;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores messages and deliveries. Calls return immediately; concurrent calls are merged into batches. Futures fail with
 * {@link dev.polyqueue.engine.EngineException}. Results are in the order of the request.
 */
public interface MessageStore {

    /**
     * Stores the messages of all shipments in the given order, all or none; they are durable when the future completes.
     * Fails with {@link dev.polyqueue.engine.EngineException.QueueChanged} if one of the given queues is outdated.
     *
     * @param shipments at least one; all queues are of the same kind
     * @param recipients the consumer groups of each message
     */
    CompletableFuture<List<SentMessage>> send(List<Shipment> shipments, List<List<ConsumerGroup>> recipients);

    /**
     * Forgets which messages of a group are visible. Must be called when some have become visible or invisible other than by a
     * call of this interface for that group.
     */
    void invalidate(int groupId);

    /** Runs a claim on a queue of the given kind when its turn comes, and asks for its demand only then. */
    void claim(QueueKind kind, Claim claim);

    /** Repeats an earlier receive of a FIFO queue if there was one with the same attempt id. */
    CompletableFuture<Attempt> repeat(Queue queue, ConsumerGroup group, String attemptId, long timeoutMillis);

    /** Remembers for five minutes which messages a receive of a FIFO queue returned. */
    CompletableFuture<Boolean> remember(Queue queue, ConsumerGroup group, String attemptId, List<Receipt> receipts);

    CompletableFuture<List<Settled>> delete(Queue queue, List<Receipt> receipts, ReceiptRule rule);

    CompletableFuture<List<Settled>> changeVisibility(Queue queue, List<VisibilityChange> changes, ReceiptRule rule);

    /** The visible messages that a receive would find first, in the same order. Changes nothing. */
    CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup group, int limit);

    /** The messages of a group, in the order of sending. */
    CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup group, Browse browse);

    /** Counts the messages of a channel, or of the whole group if null. */
    CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup group, @Nullable Channel channel);

    /** As {@link Messages#countInFlight}. */
    CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup group);

    /** The size of a channel, or of the whole group if null, as in {@link Messages#size}. */
    CompletableFuture<Long> size(Queue queue, ConsumerGroup group, @Nullable Channel channel);

    /** The names of the channels that have messages, in code point order. */
    CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup group);

    /** Deletes the messages of the given channels from the given groups. */
    CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> groups, List<Channel> channels);

    /**
     * Moves visible messages that have reached the maximum receive count to the dead-letter group; completes with the
     * ids of the messages moved.
     */
    CompletableFuture<List<Long>> deadLetter(
            Queue queue, ConsumerGroup group, ConsumerGroup deadLetterGroup, int maxReceiveCount);

    /**
     * When the next delivery at each place becomes visible, in epoch milliseconds; {@link Long#MAX_VALUE} if none does
     * within the time range of the place.
     */
    CompletableFuture<List<Long>> nextVisible(List<Place> places);

    /**
     * Where receivers wait: a consumer group or one of its channels.
     *
     * @param channel the only channel of interest, or null for any
     * @param after deliveries that became visible at this time or earlier are ignored
     * @param until deliveries that become visible later than this are ignored
     */
    record Place(Queue queue, int groupId, @Nullable Channel channel, long after, long until) {}
}
