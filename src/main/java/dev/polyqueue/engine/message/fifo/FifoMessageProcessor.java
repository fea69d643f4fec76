package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository.Original;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository.Received;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.message.store.WatermarkCache;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Sends, settles and claims the messages of FIFO queues. Results are in the order of the arguments. */
@Component
public class FifoMessageProcessor {

    private final FifoDeliveryRepository deliveries;
    private final MessageGroupRepository messageGroups;
    private final ActiveConsumerGroupRepository active;
    private final WatermarkCache watermarks;
    private final DeadLetterSink deadLetters;
    private final UniqueIdGenerator ids;
    private final long maxMessageBytes;

    FifoMessageProcessor(
            FifoDeliveryRepository deliveries,
            MessageGroupRepository messageGroups,
            ActiveConsumerGroupRepository active,
            WatermarkCache watermarks,
            DeadLetterSink deadLetters,
            UniqueIdGenerator ids,
            MemoryBudget memory) {
        this.deliveries = deliveries;
        this.messageGroups = messageGroups;
        this.active = active;
        this.watermarks = watermarks;
        this.deadLetters = deadLetters;
        this.ids = ids;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    /**
     * Locks the message groups of everything that the transaction is going to send and settle.
     *
     * @param queues the queues of the messages, and others whose settings decided where the messages go
     * @param others the message groups that are not appended to
     * @throws QueueChangedException if one of the queues is outdated; the transaction must then roll back
     */
    public MessageGroupLocks lock(List<Queue> queues, List<RoutedMessage> messages, List<MessageGroupKey> others) {
        List<MessageGroupKey> appending =
                messages.stream().map(MessageGroupKey::of).toList();
        MessageGroupLocks locks = messageGroups.lock(appending, others);
        if (!messages.stream().allMatch(message -> locks.confirms(message.queue()))) {
            throw new QueueChangedException();
        }
        active.requireCurrent(
                queues.stream().filter(queue -> !locks.confirms(queue)).toList());
        return locks;
    }

    /**
     * Locks the message groups of take-backs, which waits for a commit whose outcome is unknown. Returns the messages
     * that still exist, by their receipts.
     */
    public Map<Receipt, RowVersion> lockForTakeBack(List<VisibilityChange> takeBacks) {
        List<Receipt> receipts =
                takeBacks.stream().map(VisibilityChange::receipt).toList();
        messageGroups.lock(receipts.stream().map(MessageGroupKey::of).toList());
        Map<FifoKey, RowVersion> rows =
                deliveries.existing(receipts.stream().map(FifoKey::of).toList());
        Map<Receipt, RowVersion> found = new HashMap<>();
        for (Receipt receipt : receipts) {
            RowVersion row = rows.get(FifoKey.of(receipt));
            if (row != null) {
                found.put(receipt, row);
            }
        }
        return found;
    }

    /**
     * Appends messages to their locked message groups, except duplicates. Must precede other changes of these groups.
     */
    public List<SentMessage> send(MessageGroupLocks locks, List<RoutedMessage> messages, Times times) {
        List<NewFifoDelivery> rows = messages.stream()
                .map(message -> NewFifoDelivery.sent(
                        message, ids.next(), times.of(message.queue().account())))
                .toList();
        Map<DeduplicationKey, NewFifoDelivery> firsts = new HashMap<>();
        List<NewFifoDelivery> distinct = new ArrayList<>();
        for (NewFifoDelivery row : rows) {
            if (row.deduplicationId() == null || firsts.putIfAbsent(row.deduplicationKey(), row) == null) {
                distinct.add(row);
            }
        }
        Map<Long, Long> sequences = deliveries.append(locks, distinct);

        Map<DeduplicationKey, Original> originals = new HashMap<>();
        List<DeduplicationKey> usedBefore = new ArrayList<>();
        firsts.forEach((key, row) -> {
            Long sequence = sequences.get(row.id());
            if (sequence == null) {
                usedBefore.add(key);
            } else {
                originals.put(key, new Original(row.id(), sequence, row.sentAt() + row.deduplicationMillis()));
            }
        });
        originals.putAll(deliveries.originals(usedBefore));
        return rows.stream()
                .map(row -> {
                    Long sequence = sequences.get(row.id());
                    if (sequence != null) {
                        return new SentMessage(row.id(), sequence, false, false, row.sentAt(), row.visibleAt());
                    }
                    Original original = Objects.requireNonNull(originals.get(row.deduplicationKey()));
                    long sentAt = original.expiresAt() - row.deduplicationMillis();
                    return new SentMessage(original.id(), original.sequence(), true, false, sentAt, row.visibleAt());
                })
                .toList();
    }

    /**
     * Deletes messages of locked message groups or changes their visibility. A receipt is valid only while its receive
     * keeps the message in flight, or with {@link ReceiptRule#LATEST} until the next receive. Of several changes with
     * the same receipt, the last one counts, or with {@link ReceiptRule#ONCE} the first.
     */
    public List<Settled> settle(List<Settlement> settlements, Archiving archiving) {
        Map<Received, Settlement> changes = new HashMap<>();
        Map<Received, Settlement> deletions = new HashMap<>();
        Map<MessageGroupKey, Long> times = new HashMap<>();
        for (Settlement each : settlements) {
            (each.deletes() ? deletions : changes)
                    .merge(Received.of(each), each, (first, last) -> isOnce(last) ? first : last);
            times.put(MessageGroupKey.of(each.receipt()), each.now());
        }
        Map<FifoKey, RowVersion> before = deliveries.existing(settlements.stream()
                .filter(each -> each.rule() == ReceiptRule.LATEST && !each.deletes())
                .map(each -> FifoKey.of(each.receipt()))
                .toList()); // these can succeed although they are late
        refuseSecondHolders(changes.values(), before);
        Map<Received, Long> hidden = deliveries.hideReceived(changes.values(), Settlement::hiddenUntil);
        Set<Received> deleted = deliveries.deleteReceived(deletions.values(), archiving);
        messageGroups.updateHeads(times.keySet(), group -> Objects.requireNonNull(times.get(group)));

        Map<Settlement, Settled> done = new IdentityHashMap<>();
        List<FifoKey> missed = new ArrayList<>();
        for (Settlement each : settlements) {
            Received received = Received.of(each);
            if (each.deletes() && deleted.remove(received)) {
                done.put(each, Settled.DONE);
            } else if (!each.deletes() && hidden.containsKey(received)) {
                long id = Objects.requireNonNull(isOnce(each) ? hidden.remove(received) : hidden.get(received));
                long until = Objects.requireNonNull(changes.get(received)).hiddenUntil();
                done.put(each, Settled.moved(each.receipt().hiddenUntil(until), id));
            } else {
                missed.add(received.key());
            }
        }
        Map<FifoKey, RowVersion> existing = deliveries.existing(missed);
        return settlements.stream()
                .map(each -> done.getOrDefault(
                        each, existing.containsKey(FifoKey.of(each.receipt())) ? Settled.STALE : Settled.GONE))
                .toList();
    }

    /** Removes the changes that would hide a visible message again while another receive holds its message group. */
    private void refuseSecondHolders(Collection<Settlement> changes, Map<FifoKey, RowVersion> before) {
        Map<MessageGroupKey, Long> heldSince = new HashMap<>(); // by earlier changes of this batch
        changes.removeIf(change -> {
            Receipt receipt = change.receipt();
            if (!returnsToFlight(change, before.get(FifoKey.of(receipt)))) {
                return false;
            }
            return messageGroups.hasOtherHolder(receipt, change.now())
                    || heldSince.computeIfAbsent(MessageGroupKey.of(receipt), _ -> receipt.receivedAt())
                            != receipt.receivedAt();
        });
    }

    private static boolean returnsToFlight(Settlement change, @Nullable RowVersion row) {
        return row != null
                && row.receiveCount() > 0
                && row.receiveCount() == change.receipt().receiveCount()
                && row.visibleAt() <= change.now()
                && change.hiddenUntil() > change.now();
    }

    private static boolean isOnce(Settlement settlement) {
        return settlement.rule() == ReceiptRule.ONCE;
    }

    /** Confirms the claims of messages in locked message groups. */
    public void confirm(List<Confirmation> confirmations) {
        deliveries.confirm(confirmations);
    }

    /** @param maxBytes the most bytes of bodies and attributes to read */
    public ClaimResult claim(ClaimRequest request, long now, long maxBytes) {
        return new FifoClaim(deliveries, messageGroups, deadLetters, request, now, maxBytes, maxMessageBytes)
                .run(watermarks);
    }
}
