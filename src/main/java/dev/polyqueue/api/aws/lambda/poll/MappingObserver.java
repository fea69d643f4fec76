package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;

/**
 * Observes the mappings of this server; every bean of this type is called. Receives, renewals and deletions are
 * reported by the engine, as for any consumer. Methods must return immediately and must not throw.
 */
public interface MappingObserver {

    /** A receive of a mapping has ended with at least one message. */
    default void received(List<Delivery> deliveries) {}

    /**
     * An attempt to invoke the function has ended. A batch that has not reached it causes a call each second.
     *
     * @param reason why it failed; empty for a success
     * @param messages the size of the batch
     */
    default void invoked(EventSourceMapping mapping, Outcome.Kind outcome, String reason, int messages) {}

    /**
     * Messages have failed and stay in the queue. If the mapping has hidden them for longer than the visibility
     * timeout, a change of their visibility follows.
     */
    default void failed(EventSourceMapping mapping, Queue queue, List<Receipt> receipts, String reason) {}

    /** Messages match no filter. Their deletion follows. */
    default void filtered(EventSourceMapping mapping, Queue queue, List<Receipt> receipts) {}
}
