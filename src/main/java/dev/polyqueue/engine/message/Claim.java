package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to get messages for the receivers of a consumer group. The store calls back through this interface: first
 * {@link #request}, and in the end either {@link #claimed} or {@link #failed}.
 *
 * <p>This is the receivers' side of a claim. {@code StandardClaim} and {@code FifoClaim} do not implement it: they run
 * its {@link ClaimRequest} in the database.
 */
public interface Claim {

    /** The queue to claim from. */
    Queue queue();

    /** The consumer group to claim from. */
    ConsumerGroup consumerGroup();

    /**
     * Returns what the receivers want now. The store calls this once. Null means that all receivers have left, and ends
     * the claim.
     */
    @Nullable
    ClaimRequest request();

    /** Whether the receivers still want what {@link #request} has returned. Asked before a claim is tried again. */
    default boolean isWanted() {
        return true;
    }

    /** Reports the deliveries to observers, in commit order, before {@link #claimed} hands them out. */
    void committed(List<List<Delivery>> deliveriesByReceiver);

    /**
     * Hands each receiver its deliveries. The lists are in the order of the request's limits, and none is longer than
     * its limit. Fewer lists than limits mean that the claim stopped early, and the next claim serves the other
     * receivers.
     */
    void claimed(List<List<Delivery>> deliveriesByReceiver);

    void failed(RuntimeException failure);

    /** Reports that messages were moved to the request's dead-letter target instead of being delivered. */
    void deadLettered();
}
