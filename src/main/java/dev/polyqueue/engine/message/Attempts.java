package dev.polyqueue.engine.message;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that a message carries in its row. Immutable, and unpacked only on demand.
 *
 * <p>Each move to a dead-letter queue is an entry too, and ends a <i>stay</i>. However often a message is received, it
 * keeps only its first attempt and, of its last two stays, the latest few and the {@linkplain #mostTelling most
 * telling}. So neither endless retries nor a dead-letter queue's consumers can push out a dead letter's cause.
 */
public final class Attempts {

    public static final Attempts NONE = new Attempts(null);

    private static final int LATEST_KEPT = 4;
    private static final int STAYS_KEPT = 2;

    private final byte @Nullable [] packed;

    private Attempts(byte @Nullable [] packed) {
        this.packed = packed;
    }

    /** @param packed the column {@code attempts} */
    public static Attempts stored(byte @Nullable [] packed) {
        return packed == null ? NONE : new Attempts(packed);
    }

    /** The value for the column {@code attempts}. */
    public byte @Nullable [] packed() {
        return packed;
    }

    /** The attempts and the moves between them, oldest first. */
    public List<DeliveryAttempt> entries() {
        return packed == null ? List.of() : PackedAttempts.unpack(packed);
    }

    /** The latest attempt in the message's current queue. A visibility change begins no new one. */
    public Optional<DeliveryAttempt> latest() {
        List<DeliveryAttempt> all = entries();
        return all.isEmpty() || all.getLast().isMove() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** The attempts that led to the latest move to a dead-letter queue; null if no move is recorded. */
    public @Nullable List<DeliveryAttempt> beforeLatestMove() {
        List<DeliveryAttempt> all = entries();
        int move = startOfStay(all, all.size()) - 1;
        return move < 0 ? null : all.subList(startOfStay(all, move), move);
    }

    /** Whether a consumer has deleted a dead letter in its former queue, but too late. */
    public boolean wasFinishedBeforeLatestMove() {
        List<DeliveryAttempt> failed = beforeLatestMove();
        return failed != null
                && failed.stream().anyMatch(attempt -> attempt.evidence() == DeliveryAttempt.Evidence.LATE_DELETE);
    }

    /** What the message had when it arrived in its current queue, which for a dead letter is its cause. */
    public Attempts onArrival() {
        List<DeliveryAttempt> all = entries();
        int arrival = startOfStay(all, all.size());
        return arrival == 0 ? NONE : new Attempts(PackedAttempts.pack(all.subList(0, arrival)));
    }

    /** False if the message was received before attempts were stored. */
    public boolean beginAtFirstReceive() {
        List<DeliveryAttempt> all = entries();
        return !all.isEmpty() && (all.getFirst().number() == 1 || all.getFirst().end() == End.PUSH_FAILED);
    }

    /** The attempt with the strongest evidence, and among equals the latest. */
    public static Optional<DeliveryAttempt> mostTelling(List<DeliveryAttempt> attempts) {
        return attempts.stream().reduce((best, next) -> next.evidence().compareTo(best.evidence()) >= 0 ? next : best);
    }

    public Attempts plus(DeliveryAttempt attempt) {
        if (packed == null) {
            return new Attempts(PackedAttempts.pack(attempt));
        }
        List<DeliveryAttempt> all = new ArrayList<>(entries());
        all.add(attempt);
        return trimmed(all);
    }

    /** The attempts that the message has in its dead-letter queue. */
    public Attempts deadLettered(long now) {
        return plus(DeliveryAttempt.move(now));
    }

    /**
     * Records a delete or an extension. Empty if it is in time, or is recorded already. Also empty if its attempt
     * would not be kept, because nothing could then tell it from a repetition.
     *
     * @param hasMoved whether the receipt is from the queue that the message was dead-lettered from
     */
    public Optional<Attempts> withLate(Receipt receipt, boolean hasMoved, boolean deletes, long now) {
        List<DeliveryAttempt> all = new ArrayList<>(entries());
        int index = findOrRestore(all, receipt, hasMoved);
        if (index < 0 || !all.get(index).isNewlyLate(receipt, hasMoved, deletes, now)) {
            return Optional.empty();
        }
        all.set(index, all.get(index).withLate(deletes, now));
        return Optional.of(trimmed(all)).filter(kept -> kept.entries().contains(all.get(index)));
    }

    /** Records why a function failed. Empty if the receipt is of none of these attempts. See {@link #withLate}. */
    public Optional<Attempts> withError(Receipt receipt, boolean hasMoved, String error) {
        List<DeliveryAttempt> all = new ArrayList<>(entries());
        int index = findOrRestore(all, receipt, hasMoved);
        if (index < 0) {
            return Optional.empty();
        }
        all.set(index, all.get(index).withError(error));
        return Optional.of(trimmed(all));
    }

    /**
     * Returns the index of a receipt's attempt, and inserts it if it fits into a gap. Otherwise the result is negative:
     * the receive was taken back, or preceded a redrive.
     */
    private static int findOrRestore(List<DeliveryAttempt> all, Receipt receipt, boolean hasMoved) {
        int end = hasMoved ? startOfStay(all, all.size()) - 1 : all.size();
        if (end < 0) {
            return -1;
        }
        int start = startOfStay(all, end);
        int index = start;
        while (index < end && all.get(index).number() < receipt.receiveCount()) {
            index++;
        }
        if (index == all.size()) {
            return -1;
        }
        if (all.get(index).number() == receipt.receiveCount()) {
            return all.get(index).isOf(receipt) ? index : -1;
        }
        if (index > start && all.get(start).receivedAt() > receipt.receivedAt()) {
            return -1;
        }
        all.add(index, DeliveryAttempt.provenBy(receipt));
        return index;
    }

    private static int startOfStay(List<DeliveryAttempt> all, int end) {
        int start = end;
        while (start > 0 && !all.get(start - 1).isMove()) {
            start--;
        }
        return start;
    }

    private static Attempts trimmed(List<DeliveryAttempt> all) {
        BitSet kept = new BitSet();
        kept.set(0);
        int end = all.size();
        for (int stays = 0; stays < STAYS_KEPT && end >= 0; stays++) {
            int start = startOfStay(all, end);
            List<DeliveryAttempt> stay = all.subList(start, end);
            kept.set(Math.max(start, end - LATEST_KEPT), end);
            mostTelling(stay).ifPresent(attempt -> kept.set(start + stay.lastIndexOf(attempt)));
            end = start - 1;
            kept.set(Math.max(0, end));
        }
        return new Attempts(PackedAttempts.pack(kept.stream().mapToObj(all::get).toList()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Attempts attempts && Arrays.equals(packed, attempts.packed);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(packed);
    }

    @Override
    public String toString() {
        return entries().toString();
    }
}
