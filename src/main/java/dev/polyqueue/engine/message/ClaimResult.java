package dev.polyqueue.engine.message;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a claim has done.
 *
 * @param shares the deliveries of each receiver, see {@link Claim#claimed}
 * @param bytes the size of their bodies and attributes
 * @param expired the IDs of the messages that it has deleted because their retention period was over
 * @param deadLettered the IDs of the messages that it has moved to the target
 * @param target where it moves dead letters; null if nowhere
 */
public record ClaimResult(
        List<List<Delivery>> shares,
        long bytes,
        List<Long> expired,
        List<Long> deadLettered,
        @Nullable DeadLetterTarget target) {

    /** How many expired messages and dead letters a claim clears out of its way. The next claim goes on. */
    public static final int MAX_REMOVALS = 1_000;

    /** The size of these messages, unless a single one is larger. */
    public static final long MAX_REMOVED_BYTES = 4 << 20;

    /** No message is visible. */
    public static ClaimResult empty(int receivers) {
        return new ClaimResult(Collections.nCopies(receivers, List.of()), 0, List.of(), List.of(), null);
    }

    /** The result of a claim before which dead letters were moved. More may be in the way, so the next claim serves who has got nothing. */
    public ClaimResult afterMoving(List<Long> moved) {
        List<List<Delivery>> served =
                shares.stream().takeWhile(share -> !share.isEmpty()).toList();
        return moved.isEmpty() ? this : new ClaimResult(served, bytes, expired, moved, target);
    }

    /** Whether it could do nothing, because the next message is larger than the memory that it was given. */
    public boolean lacksMemory() {
        return shares.isEmpty() && expired.isEmpty() && deadLettered.isEmpty();
    }
}
