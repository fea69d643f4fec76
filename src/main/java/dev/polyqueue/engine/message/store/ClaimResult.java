package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Delivery;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a claim.
 *
 * @param deliveriesByReceiver in the order of the request's limits. An empty list means that no message is left. Fewer
 *     lists than limits mean that the claim stopped early, so another one must follow
 * @param bytes the size of the delivered bodies and attributes
 * @param expired the IDs of the messages that were deleted because their retention period was over
 * @param deadLettered the number of messages that were moved to the dead-letter target
 * @param channelBusy whether the request named a FIFO channel that has a message in flight
 * @param lockedOut whether FIFO message groups were ready, but other transactions had locked all of them
 */
public record ClaimResult(
        List<List<Delivery>> deliveriesByReceiver,
        long bytes,
        List<Long> expired,
        int deadLettered,
        boolean channelBusy,
        boolean lockedOut) {

    /** The number of expired messages and dead letters that one claim removes. The next claim continues the work. */
    public static final int MAX_REMOVALS = 1_000;

    /** The total size of the messages that one claim removes, unless a single one is larger. */
    public static final long MAX_REMOVED_BYTES = 4 << 20;

    public static final ClaimResult CHANNEL_BUSY = new ClaimResult(List.of(), 0, List.of(), 0, true, false);

    /** The result of a claim that has done nothing, and must be tried again. */
    public static final ClaimResult STALLED = of(List.of());

    /** The result if no message is visible, or if the request is null because all receivers have left. */
    public static ClaimResult empty(@Nullable ClaimRequest request) {
        return of(Collections.nCopies(request == null ? 0 : request.limits().length, List.of()));
    }

    /** A result with nothing but deliveries. */
    public static ClaimResult of(List<List<Delivery>> deliveriesByReceiver) {
        return new ClaimResult(deliveriesByReceiver, 0, List.of(), 0, false, false);
    }

    /** Returns a copy with {@link #lockedOut} set. */
    public ClaimResult asLockedOut() {
        return new ClaimResult(deliveriesByReceiver, bytes, expired, deadLettered, channelBusy, true);
    }

    /**
     * Whether the claim stopped without having done anything: the next message did not fit into the memory budget, it
     * met only blocked message groups, or another server has locked its FIFO channel.
     */
    public boolean isStalled() {
        return deliveriesByReceiver.isEmpty() && expired.isEmpty() && deadLettered == 0 && !channelBusy;
    }
}
