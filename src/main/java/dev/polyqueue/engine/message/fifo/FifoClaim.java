package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimTrace;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.deadletter.ExhaustedMessage;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository.Claimed;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository.Head;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.ChannelState;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.NewHead;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.Ready;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.ReadyGroups;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.WatermarkCache;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One claim on a FIFO queue. From each message group, it takes the messages before the first hidden one, or in MNS only
 * the first message. They all go to the same receiver, which continues with the next message group if it wants more. On
 * the way, the claim deletes expired messages, and hands those that were received too often to the
 * {@link DeadLetterSink}.
 *
 * <p>In OCI, a message group is a channel. Each receiver gets messages of only one, and can name it. The claim needs no
 * rule for busy channels, because their {@code ready_at} lies ahead until their last message has left flight.
 */
final class FifoClaim {

    private static final int MAX_MESSAGE_GROUPS = 256;
    private static final long RECENT_TURN_MILLIS = 1_000;

    private final FifoDeliveryRepository deliveries;
    private final MessageGroupRepository messageGroups;
    private final DeadLetterSink deadLetters;
    private final ClaimRequest request;
    private final long now;
    private final long maxBytes;
    private final long maxMessageBytes;
    private final List<List<Delivery>> deliveriesByReceiver = new ArrayList<>();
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
        this.maxBytes = Math.min(maxBytes, request.maxBytes());
        this.maxMessageBytes = maxMessageBytes;
        this.route = deadLetters.route(request.queue(), request.consumerGroup());
        this.request = route == null || deadLetters.isOpen(route) ? request : request.skippingExhausted(route);
        this.targetBusy = this.request != request;
    }

    ClaimResult run(WatermarkCache watermarks) {
        Channel channel = request.channel();
        return channel == null ? fromAnyGroup(watermarks.begin(request, Buckets.DEFAULT)) : fromChannel(channel);
    }

    private ClaimResult fromAnyGroup(Scan scan) {
        int wanted = inChannels() ? request.limits().length : request.total();
        ReadyGroups ready = messageGroups
                .lockReady(request, scan, now, Math.min(MAX_MESSAGE_GROUPS, wanted))
                .orElse(null);
        if (ready == null) {
            scan.foundNothing(now);
            return ClaimResult.empty(request);
        }
        scan.found(ready.oldestReadyAt(), ready.oldestSequence(), now);
        if (ready.locked().isEmpty()) {
            return ClaimResult.empty(request).asLockedOut();
        }
        Plan plan = carryOut(
                ready.locked(),
                () -> messageGroups
                        .lockReady(request, scan, now, MAX_MESSAGE_GROUPS)
                        .orElse(ready)
                        .locked());
        long expiredUntil = request.queue().expiredUntil(now);
        if (!plan.expired.isEmpty() && ready.oldestReadyAt() > expiredUntil) {
            scan.found(expiredUntil, 0, now); // where groups with more expired messages are now
        }
        return result(plan, !mayHaveMoreGroups(plan.ready));
    }

    /** Serves only the first receiver. The next claim tells the others that the channel is busy. */
    private ClaimResult fromChannel(Channel channel) {
        ChannelState state = messageGroups.lockChannel(request, channel, now).orElse(null);
        if (state == null) {
            return ClaimResult.empty(request);
        }
        Ready locked = state.locked();
        if (locked == null) {
            return state.busy() ? ClaimResult.CHANNEL_BUSY : ClaimResult.STALLED.asLockedOut();
        }
        Plan plan = carryOut(List.of(locked), () -> List.of(locked));
        return result(plan, plan.headsByReceiver.isEmpty());
    }

    /**
     * Delivers, deletes and moves the first messages of locked message groups.
     *
     * @param lockMore locks these groups and any further ones
     */
    private Plan carryOut(List<Ready> locked, Supplier<List<Ready>> lockMore) {
        int perMessageGroup =
                onePerMessageGroup() ? 1 : Arrays.stream(request.limits()).max().orElseThrow();
        List<Ready> ready = locked;
        List<Head> heads = deliveries.heads(request, ready, perMessageGroup);
        if (heads.stream().anyMatch(head -> isExpired(head) || isExhausted(head) || isTooLarge(head))) {
            // There may be many more such messages, so look further.
            ready = lockMore.get();
            heads = deliveries.heads(request, ready, perMessageGroup + ClaimResult.MAX_REMOVALS / ready.size());
        }
        Plan plan = new Plan(ready, heads);
        if (!plan.exhausted.isEmpty() && !deadLetter(plan.exhausted)) {
            plan = new Plan(ready, heads);
        }
        deliveries.expire(request, plan.expired.stream().map(Head::key).toList(), now);
        claim(plan);
        messageGroups.updateHeads(plan.shortened, now, request.queue().expiredUntil(now));
        return plan;
    }

    /** @param nothingLeft whether the receivers without messages could get none from groups that the plan lacks */
    private ClaimResult result(Plan plan, boolean nothingLeft) {
        while (nothingLeft && !plan.stopped() && deliveriesByReceiver.size() < request.limits().length) {
            deliveriesByReceiver.add(List.of());
        }
        return new ClaimResult(
                deliveriesByReceiver, plan.bytes, ids(plan.expired), plan.exhausted.size(), false, false);
    }

    /**
     * Whether other message groups may be ready behind the locked ones. Each claim moves the blocked groups that it
     * meets to the back, so once it meets only groups that have just had their turn, the claims have seen them all.
     */
    private boolean mayHaveMoreGroups(List<Ready> ready) {
        return ready.size() == MAX_MESSAGE_GROUPS && ready.getLast().readyAt() < now - RECENT_TURN_MILLIS;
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

    private void claim(Plan plan) {
        List<Head> heads = plan.headsByReceiver.stream().flatMap(List::stream).toList();
        Map<Long, String> consumers = new HashMap<>();
        for (int i = 0; i < plan.headsByReceiver.size(); i++) {
            String consumer = request.consumers().get(i);
            plan.headsByReceiver.get(i).forEach(head -> consumers.put(head.id(), consumer));
        }
        Map<Long, Claimed> claimed = new HashMap<>();
        messageGroups.setHeads(plan.visited);
        deliveries
                .claim(
                        heads,
                        now,
                        this::hiddenUntil,
                        this::needsConfirmation,
                        head -> attempts(head, Objects.requireNonNull(consumers.get(head.id()))))
                .forEach(each -> claimed.put(each.row().id(), each));
        for (List<Head> forReceiver : plan.headsByReceiver) {
            int bucket = inChannels()
                    ? Channel.named(forReceiver.getFirst().key().messageGroup()).bucket()
                    : Buckets.DEFAULT;
            deliveriesByReceiver.add(forReceiver.stream()
                    .map(head -> delivery(head, bucket, Objects.requireNonNull(claimed.get(head.id()))))
                    .toList());
        }
    }

    /** A message's attempts, including this one. */
    private Attempts attempts(Head head, String consumer) {
        return head.attempts()
                .plus(DeliveryAttempt.received(head.receiveCount() + 1, now, consumer, hiddenUntil(head)));
    }

    private Delivery delivery(Head head, int bucket, Claimed claimed) {
        FifoRow row = claimed.row();
        ClaimTrace trace = new ClaimTrace(claimed.changeId(), needsConfirmation(head), null);
        return request.delivery(row.message(), bucket, row.receiveCount(), row.firstReceivedAt(), now, trace);
    }

    /** A peek is stored like a release. Otherwise, a server whose time is just behind would find the channel busy. */
    private long hiddenUntil(Head head) {
        return inChannels() && request.visibilityTimeoutMillis() == 0
                ? Math.min(head.sentAt(), now)
                : request.hiddenUntil(head.sentAt(), now);
    }

    private boolean needsConfirmation(Head head) {
        return request.needsConfirmation(route, head.receives());
    }

    private boolean inChannels() {
        return request.queue().hasFifoChannels();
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

    private static List<Long> ids(List<Head> heads) {
        return heads.stream().map(Head::id).toList();
    }

    /** Decides, without any statement, what happens to the first messages of the locked message groups. */
    private final class Plan {

        final List<Ready> ready;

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
            this.ready = ready;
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
                if (inChannels() ? !forReceiver.isEmpty() : forReceiver.size() == limits[headsByReceiver.size()]) {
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
                visited.add(newHead(group, heads, forReceiver.subList(taken, forReceiver.size())));
            }
        }

        private NewHead newHead(Ready group, List<Head> heads, List<Head> taken) {
            Head first = heads.getFirst();
            LongSummaryStatistics timeouts =
                    taken.stream().mapToLong(FifoClaim.this::hiddenUntil).summaryStatistics();
            // In a channel, only the taken messages count as seen, because each later change reads all that are.
            List<Head> seen = inChannels() ? taken : heads;
            return new NewHead(
                    group.group(),
                    group.version(),
                    Math.max(now, taken.isEmpty() ? first.visibleAt() : timeouts.getMax()),
                    first.key().sequence(),
                    seen.isEmpty() ? 0 : seen.getLast().key().sequence(),
                    inChannels() && !taken.isEmpty() ? Long.valueOf(timeouts.getMin()) : null);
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
