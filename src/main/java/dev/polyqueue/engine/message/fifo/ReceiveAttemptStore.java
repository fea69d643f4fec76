package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.fifo.ReceiveAttemptRepository.Stored;
import dev.polyqueue.engine.message.store.Attempt;
import dev.polyqueue.engine.message.store.Settlement;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/** Remembers the results of FIFO receives, and repeats them by their attempt IDs (SQS contract 5.9). */
@Component
public class ReceiveAttemptStore {

    private final ReceiveAttemptRepository attempts;
    private final FifoDeliveryRepository deliveries;
    private final MessageGroupRepository messageGroups;

    ReceiveAttemptStore(
            ReceiveAttemptRepository attempts,
            FifoDeliveryRepository deliveries,
            MessageGroupRepository messageGroups) {
        this.attempts = attempts;
        this.deliveries = deliveries;
        this.messageGroups = messageGroups;
    }

    /** @param receipts the receipts of one receive, at least one */
    public void remember(long queueId, int consumerGroupId, String attemptId, List<Receipt> receipts, long now) {
        long visibleAt = receipts.getFirst().visibleAt();
        attempts.save(queueId, consumerGroupId, attemptId, new Stored(visibleAt, receipts), now);
    }

    /** Undoes {@link #remember} for a receive that is taken back, so that repeating the attempt is a new receive. */
    public void forget(String attemptId, List<Receipt> receipts) {
        Receipt first = receipts.getFirst();
        attempts.forget(first.queueId(), first.consumerGroupId(), attemptId, new Stored(first.visibleAt(), receipts));
    }

    /**
     * Finds what an earlier receive has returned, and hides it again if that is still possible.
     *
     * @param maxBytes reserves memory for the messages, and returns how much
     * @throws dev.polyqueue.engine.OverloadedException if that is not enough
     */
    public Attempt repeat(
            long queueId, int consumerGroupId, String attemptId, long timeoutMillis, long now, LongSupplier maxBytes) {
        Stored earlier = attempts.lock(queueId, consumerGroupId, attemptId, now).orElse(null);
        if (earlier == null || earlier.hiddenUntil() <= now) {
            return new Attempt.Fresh();
        }
        List<Receipt> receipts = earlier.receipts();
        List<MessageGroupKey> keys = receipts.stream().map(MessageGroupKey::of).toList();
        messageGroups.lock(keys);
        List<FifoRow> untouched = attempts.untouched(earlier, maxBytes.getAsLong());
        if (untouched.size() < receipts.size()) {
            return new Attempt.NotRepeatable();
        }
        List<Settlement> changes = receipts.stream()
                .map(receipt ->
                        new Settlement(receipt, ReceiptRule.IN_FLIGHT, timeoutMillis, false, false, End.NONE, now))
                .toList();
        deliveries.hideReceived(changes, _ -> now + timeoutMillis);
        messageGroups.updateHeads(keys, now);
        attempts.save(queueId, consumerGroupId, attemptId, new Stored(now + timeoutMillis, receipts), now);
        // With the original receipts, so that the receipt handles stay the same.
        return new Attempt.Repeated(IntStream.range(0, receipts.size())
                .mapToObj(i -> new Delivery(
                        untouched.get(i).message(),
                        receipts.get(i),
                        untouched.get(i).firstReceivedAt(),
                        true))
                .toList());
    }
}
