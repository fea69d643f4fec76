package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.standard.ChannelRotation.Turn;
import dev.polyqueue.engine.message.standard.ClaimRepository.Claimed;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import dev.polyqueue.engine.message.standard.DeliveryRepository.Payload;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.PackedAttributes;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Sends, settles and claims the messages of standard queues. Results are in the order of the arguments. */
@Component
public class StandardMessageProcessor {

    private final DeliveryRepository deliveries;
    private final ClaimRepository claimRepository;
    private final ActiveConsumerGroupRepository active;
    private final FairQueueScheduler fairScheduler;
    private final WatermarkCache watermarks;
    private final DeadLetterSink deadLetters;
    private final ChannelRotation channels;
    private final UniqueIdGenerator ids;

    StandardMessageProcessor(
            DeliveryRepository deliveries,
            ClaimRepository claimRepository,
            ActiveConsumerGroupRepository active,
            FairQueueScheduler fairScheduler,
            WatermarkCache watermarks,
            DeadLetterSink deadLetters,
            UniqueIdGenerator ids) {
        this.deliveries = deliveries;
        this.claimRepository = claimRepository;
        this.active = active;
        this.fairScheduler = fairScheduler;
        this.watermarks = watermarks;
        this.deadLetters = deadLetters;
        this.channels = new ChannelRotation(claimRepository);
        this.ids = ids;
    }

    /**
     * @param queues the queues that must be up to date, so that messages reach all current consumer groups
     * @throws dev.polyqueue.engine.QueueChangedException if one of them is outdated; the transaction must then roll
     *     back
     */
    public List<SentMessage> send(Collection<Queue> queues, List<RoutedMessage> messages, Times times) {
        List<NewDelivery> rows = new ArrayList<>(messages.size());
        List<Payload> payloads = new ArrayList<>();
        List<SentMessage> sent = new ArrayList<>(messages.size());
        for (RoutedMessage routed : messages) {
            NewMessage message = routed.message();
            long id = ids.next();
            long now = times.of(routed.queue().account());
            if (routed.recipients().size() > 1) {
                payloads.add(new Payload(
                        routed.queue().id(), id, PackedAttributes.pack(message.attributes()), message.body()));
                routed.recipients().forEach(group -> rows.add(NewDelivery.sharingPayload(routed, group, id, now)));
            } else {
                routed.recipients().forEach(group -> rows.add(NewDelivery.sent(routed, group, id, now)));
            }
            sent.add(new SentMessage(id, 0, false, routed.recipients().isEmpty(), now, now + message.delayMillis()));
        }
        deliveries.insertPayloads(payloads);
        deliveries.insert(rows);
        active.requireCurrent(queues);
        return sent;
    }

    /** Deletes deliveries or changes their visibility. */
    public List<Settled> settle(List<Settlement> settlements, Archiving archiving) {
        return new StandardSettlement(deliveries, settlements, archiving).run();
    }

    /**
     * Locks the messages of take-backs, and returns those that still exist by their receipts.
     *
     * <p>A commit whose outcome is unknown may still be running, and may even contain the message's send. So a first
     * statement waits at the position in the receipt, and only a later one can see the result.
     */
    public Map<Receipt, RowVersion> lockForTakeBack(List<VisibilityChange> takeBacks) {
        List<Receipt> receipts =
                takeBacks.stream().map(VisibilityChange::receipt).toList();
        List<DeliveryKey> keys =
                new ArrayList<>(receipts.stream().map(DeliveryKey::of).toList());
        deliveries.awaitWriters(keys);
        keys.addAll(deliveries.locate(keys).values());
        Map<DeliveryId, RowVersion> rows = deliveries.lock(keys);
        Map<Receipt, RowVersion> found = new HashMap<>();
        for (Receipt receipt : receipts) {
            RowVersion row = rows.get(DeliveryId.of(receipt));
            if (row != null) {
                found.put(receipt, row);
            }
        }
        return found;
    }

    /** Returns the change IDs of the claims that another transaction's lock has left unconfirmed. */
    public Set<Long> confirm(List<Confirmation> confirmations) {
        return deliveries.confirm(confirmations);
    }

    /**
     * Runs claims. Together they need two statements, unless channels, fair queues, dead letters or expired messages
     * need more.
     */
    public List<ClaimResult> claim(List<ClaimRequest> requests, Times times, ClaimBudget budget) {
        Map<ClaimRequest, Turn> turns = channels.next(
                requests.stream().filter(StandardClaim::takesAnyChannel).toList(), times);
        List<StandardClaim> claims = requests.stream()
                .map(request -> new StandardClaim(
                        claimRepository,
                        fairScheduler,
                        watermarks,
                        deadLetters,
                        channels,
                        request,
                        turns.get(request),
                        times.of(request.queue().account()),
                        budget))
                .toList();
        for (List<StandardClaim> next = unfinished(claims); !next.isEmpty(); next = unfinished(claims)) {
            lockAndClaim(next);
        }
        return claims.stream().map(StandardClaim::result).toList();
    }

    /**
     * Returns at most one unfinished claim for each consumer group, because {@code SKIP LOCKED} does not skip rows that
     * the same transaction has locked.
     */
    private static List<StandardClaim> unfinished(List<StandardClaim> claims) {
        Set<Integer> consumerGroups = new HashSet<>();
        return claims.stream()
                .filter(claim -> !claim.isDone() && consumerGroups.add(claim.consumerGroupId()))
                .toList();
    }

    private void lockAndClaim(List<StandardClaim> claims) {
        List<BucketSearch> searches =
                claims.stream().map(StandardClaim::nextSearch).toList();
        Map<BucketSearch, List<LockedDelivery>> locked = claimRepository.lockVisible(searches);
        List<List<SelectedDelivery>> selected = new ArrayList<>();
        for (int i = 0; i < claims.size(); i++) {
            BucketSearch search = searches.get(i);
            selected.add(claims.get(i).select(search, Objects.requireNonNull(locked.get(search))));
        }
        Map<DeliveryId, Claimed> rows =
                claimRepository.claim(selected.stream().flatMap(List::stream).toList());
        for (int i = 0; i < claims.size(); i++) {
            claims.get(i).deliver(selected.get(i), rows);
        }
    }

    /** Stores and deletes a message that belongs to no queue. */
    public void probe(long unusedQueueId) {
        NewDelivery probe = NewDelivery.probe(unusedQueueId, ids.next());
        deliveries.insert(List.of(probe));
        deliveries.delete(List.of(probe.key()));
    }
}
