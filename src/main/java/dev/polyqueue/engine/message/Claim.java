package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One claim for the receivers of a consumer group. It ends with one call of either {@link #claimed} or {@link #failed}. */
public interface Claim {

    /** The queue to claim from. */
    Queue queue();

    /** The consumer group to claim from. */
    ConsumerGroup consumerGroup();

    /** What the receivers want now, or null if none of them wants anything any more; the claim is then over. Asked once. */
    @Nullable
    ClaimRequest request();

    /** Reports what {@link #claimed} is about to get, in the order of commits. */
    void committed(List<List<Delivery>> shares);

    /**
     * Hands each receiver its deliveries, in the order of the request's limits. No list is longer than its limit. If there are fewer
     * lists than limits, the claim has stopped before the end of the visible messages, and the next one serves the other receivers.
     */
    void claimed(List<List<Delivery>> shares);

    void failed(RuntimeException failure);

    /** Reports that messages were moved to the request's dead-letter target instead of being delivered. */
    void deadLettered();
}
