package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.deadletter.ExhaustedMessage;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository.Head;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.NewHead;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.Ready;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.WatermarkCache;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One claim on a FIFO queue. From each message group, it takes the messages before the first hidden one, or in MNS only
 * the first message. They all go to the same receiver, which continues with the next message group if it wants more. On
 * the way, the claim deletes expired messages, and hands those that were received too often to the
 * {@link DeadLetterSink}.
 */
final class FifoClaim {

    private static final int MAX_MESSAGE_GROUPS = 256;
    private static final long RECENT_TURN_MILLIS = 1_000;

    private final FifoDeliveryRepository deliveries;
    private final MessageGroupRepository messageGroups;
    private final DeadLetterSink deadLetters;
    private final ClaimRequest request;
    private final long now;
    private final long hiddenUntil;
    private final long maxBytes;
    private final long maxMessageBytes;
    private @Nullable DeadLetterRoute route;
    private boolean targetBusy;

    FifoClaim(
            FifoDeliveryRepository deliveries,
            MessageGroupRepository messageGroups,
            DeadLetterSink deadLetters,
            ClaimRequest request,
            long now,
            long maxBytes,
            long maxMessageBytes) {
        this.deliveries = deliveries;
        this.messageGroups = messageGroups;
        this.deadLetters = deadLetters;
        this.now = now;
        this.hiddenUntil = now + request.visibilityTimeoutMillis();
        this.maxBytes = maxBytes;
        this.maxMessageBytes = maxMessageBytes;
        this.route = deadLetters.route(request.queue(), request.consumerGroup());
        this.request = route == null || deadLetters.isOpen(route) ? request : request.skippingExhausted(route);
        this.targetBusy = this.request != request;
    }

    ClaimResult run(WatermarkCache watermarks) {
        Scan scan = watermarks.begin(request, Buckets.DEFAULT);
        List<Ready> ready = messageGroups.lockReady(request, scan, now, Math.min(MAX_MESSAGE_GROUPS, request.total()));
        if (ready.isEmpty()) {
            scan.foundNothing(now);
            return ClaimResult.empty(request);
        }
        scan.found(ready.get(0).readyAt(), ready.get(0).firstSequence(), now);
        int perMessageGroup =
                onePerMessageGroup() ? 1 : Arrays.stream(request.limits()).max().orElseThrow();
        List<Head> heads = deliveries.heads(request, ready, perMessageGroup);
        if (heads.stream().anyMatch(head -> isExpired(head) || isExhausted(head) || isTooLarge(head))) {
            // There may be many more such messages, so look further.
            ready = messageGroups.lockReady(request, scan, now, MAX_MESSAGE_GROUPS);
            heads = deliveries.heads(request, ready, perMessageGroup + ClaimResult.MAX_REMOVALS / ready.size());
        }
        Plan plan = new Plan(ready, heads);
        if (!plan.exhausted.isEmpty() && !deadLetter(plan.exhausted)) {
            plan = new Plan(ready, heads);
        }
        deliveries.delete(keys(plan.expired));
        List<List<Delivery>> deliveriesByReceiver = claim(plan);
        long expiredUntil = request.queue().expiredUntil(now);
        messageGroups.updateHeads(plan.shortened, now, expiredUntil);
        if (!plan.expired.isEmpty() && ready.get(0).readyAt() > expiredUntil) {
            scan.found(expiredUntil, 0, now); // where groups with more expired messages are now
        }
        boolean exhaustive = !plan.stopped() && !mayHaveMoreGroups(ready);
        while (exhaustive && deliveriesByReceiver.size() < request.limits().length) {
            deliveriesByReceiver.add(List.of());
        }
        return new ClaimResult(deliveriesByReceiver, plan.bytes, ids(plan.expired), plan.exhausted.size());
    }

    /**
     * Whether other message groups may be ready behind the locked ones. Each claim moves the blocked groups that it
     * meets to the back, so once it meets only groups that have just had their turn, the claims have seen them all.
     */
    private boolean mayHaveMoreGroups(List<Ready> ready) {
        return ready.size() == MAX_MESSAGE_GROUPS && ready.get(ready.size() - 1).readyAt() < now - RECENT_TURN_MILLIS;
    }

    /** Returns whether the messages have moved. If not, it records why, for the next plan. */
    private boolean deadLetter(List<Head> exhausted) {
        List<ExhaustedMessage> messages = exhausted.stream()
                .map(head -> ExhaustedMessage.fifo(
                        head.id(), head.key().messageGroup(), head.key().sequence(), head.visibleAt(), head.bytes()))
                .toList();
        LockResult target = deadLetters.move(Objects.requireNonNull(route), messages, now);
        targetBusy = target == LockResult.BUSY;
        if (target == LockResult.GONE) {
            route = null; // so the messages are delivered instead
        }
        return target == LockResult.LOCKED;
    }

    private List<List<Delivery>> claim(Plan plan) {
        List<FifoKey> keys =
                keys(plan.headsByReceiver.stream().flatMap(List::stream).toList());
        Map<Long, Delivery> claimed = new HashMap<>();
        messageGroups.setHeads(plan.visited);
        deliveries.claim(keys, now, hiddenUntil).forEach(row -> claimed.put(row.id(), delivery(row)));
        List<List<Delivery>> deliveriesByReceiver = new ArrayList<>();
        plan.headsByReceiver.forEach(forReceiver -> deliveriesByReceiver.add(forReceiver.stream()
                .map(head -> Objects.requireNonNull(claimed.get(head.id())))
                .toList()));
        return deliveriesByReceiver;
    }

    private Delivery delivery(FifoRow row) {
        return request.delivery(row.message(), Buckets.DEFAULT, row.receiveCount(), row.firstReceivedAt(), now);
    }

    private boolean onePerMessageGroup() {
        return request.queue().key().provider().receivesOnePerMessageGroup();
    }

    private boolean isExpired(Head head) {
        return request.isExpired(route, head.sentAt(), head.visibleAt(), head.receives(), now);
    }

    private boolean isExhausted(Head head) {
        return route != null
                && head.visibleAt() <= now
                && head.receives() >= route.target().maxReceiveCount();
    }

    private boolean isTooLarge(Head head) {
        return head.bytes() > maxMessageBytes;
    }

    private static List<FifoKey> keys(List<Head> heads) {
        return heads.stream().map(Head::key).toList();
    }

    private static List<Long> ids(List<Head> heads) {
        return heads.stream().map(Head::id).toList();
    }

    /** Decides, without any statement, what happens to the first messages of the locked message groups. */
    private final class Plan {

        /** The messages for each receiver that gets any. */
        final List<List<Head>> headsByReceiver = new ArrayList<>();

        final List<Head> expired = new ArrayList<>();
        final List<Head> exhausted = new ArrayList<>();

        /** The new heads of the message groups that have had their turn, which puts them behind other ready groups. */
        final List<NewHead> visited = new ArrayList<>();

        /** The message groups that lose messages, so that their first message must be looked up again. */
        final List<MessageGroupKey> shortened = new ArrayList<>();

        long bytes;
        private long removedBytes;
        private boolean full;

        Plan(List<Ready> ready, List<Head> heads) {
            Map<String, List<Head>> byGroup = heads.stream()
                    .collect(Collectors.groupingBy(head -> head.key().messageGroup()));
            int[] limits = request.limits();
            List<Head> forReceiver = new ArrayList<>();
            for (int i = 0; i < ready.size() && headsByReceiver.size() < limits.length && !full; i++) {
                Ready group = ready.get(i);
                visit(
                        group,
                        byGroup.getOrDefault(group.group().name(), List.of()),
                        forReceiver,
                        limits[headsByReceiver.size()]);
                if (forReceiver.size() == limits[headsByReceiver.size()]) {
                    headsByReceiver.add(forReceiver);
                    forReceiver = new ArrayList<>();
                }
            }
            if (!forReceiver.isEmpty()) {
                headsByReceiver.add(forReceiver);
            }
        }

        private void visit(Ready group, List<Head> heads, List<Head> forReceiver, int limit) {
            int taken = forReceiver.size();
            int removed = expired.size() + exhausted.size();
            take(heads, forReceiver, limit);
            if (heads.isEmpty() || expired.size() + exhausted.size() > removed) {
                shortened.add(group.group());
            }
            if (!heads.isEmpty()) {
                Head first = heads.get(0);
                long readyAt = forReceiver.size() > taken ? hiddenUntil : Math.max(now, first.visibleAt());
                long lastSeen = heads.get(heads.size() - 1).key().sequence();
                visited.add(new NewHead(
                        group.group(), group.version(), readyAt, first.key().sequence(), lastSeen));
            }
        }

        private void take(List<Head> group, List<Head> forReceiver, int limit) {
            for (int i = 0; i < group.size() && forReceiver.size() < limit && !full; i++) {
                Head head = group.get(i);
                // A dead letter passes through memory, so it stays until the budget has room for it.
                if (isExpired(head) || isExhausted(head) && !targetBusy && removedBytes + head.bytes() <= maxBytes) {
                    (isExpired(head) ? expired : exhausted).add(head);
                    removedBytes += head.bytes();
                    full = removedBytes >= ClaimResult.MAX_REMOVED_BYTES;
                } else if (head.visibleAt() > now || isExhausted(head) || isTooLarge(head)) {
                    return; // it blocks those behind it
                } else if (bytes + head.bytes() > maxBytes) {
                    full = true;
                } else {
                    forReceiver.add(head);
                    bytes += head.bytes();
                    if (onePerMessageGroup()) {
                        return;
                    }
                }
            }
        }

        /** Whether the claim stops early, so that receivers without messages must be left to the next claim. */
        boolean stopped() {
            return full || !expired.isEmpty() || !exhausted.isEmpty();
        }
    }
}
