package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.ClaimResult;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.LockResult;
import dev.polyqueue.engine.message.Watermarks;
import dev.polyqueue.engine.message.Watermarks.Scan;
import dev.polyqueue.engine.message.standard.DeliveryRepository.Locked;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One claim on a standard queue. Locks the next visible deliveries, and hides those that it delivers. Those in its way that have expired
 * or were received too often, it deletes or moves to the dead-letter queue.
 */
final class StandardClaim {

    /** In the order in which they are read. Those of fair queues come first, so that a claim notices if they are in use. */
    private static final List<Integer> PLAIN_BUCKETS = List.of(
            Channel.GROUPED_RECEIVED_BUCKET, Channel.GROUPED_BUCKET, Channel.RECEIVED_BUCKET, Channel.NO_BUCKET);

    private static final List<Integer> UNGROUPED_BUCKETS = List.of(Channel.RECEIVED_BUCKET, Channel.NO_BUCKET);

    private static final List<Integer> PRIORITY_BUCKETS =
            IntStream.rangeClosed(0, 16).boxed().toList();

    private final DeliveryRepository deliveries;
    private final FairQueues fairQueues;
    private final Watermarks watermarks;
    private final ClaimRequest request;
    private final Bucketing bucketing;
    private final long now;
    private final long maxBytes;
    private final List<List<Delivery>> shares = new ArrayList<>();
    private final List<Long> expired = new ArrayList<>();
    private final List<Long> deadLettered = new ArrayList<>();
    private @Nullable DeadLetterTarget target;
    private long bytes;

    /** Whether it has stopped although more messages may be visible. */
    private boolean stopped;

    StandardClaim(
            DeliveryRepository deliveries,
            FairQueues fairQueues,
            Watermarks watermarks,
            ClaimRequest request,
            long now,
            long maxBytes) {
        this.deliveries = deliveries;
        this.fairQueues = fairQueues;
        this.watermarks = watermarks;
        this.request = request;
        this.bucketing = request.queue().settings().bucketing();
        this.now = now;
        this.maxBytes = Math.min(maxBytes, request.maxBytes());
        this.target = request.deadLetters().get();
    }

    ClaimResult run() {
        Channel channel = request.channel();
        if (channel != null) {
            serve(List.of(channel.bucket()), unserved());
        } else if (bucketing == Bucketing.CHANNEL) {
            serveFromAnyChannel();
        } else {
            serve(bucketing == Bucketing.NONE ? PLAIN_BUCKETS : PRIORITY_BUCKETS, unserved());
        }
        while (!stopped && unserved() > 0) {
            shares.add(List.of());
        }
        return new ClaimResult(shares, bytes, expired, deadLettered, target);
    }

    private int unserved() {
        return request.limits().length - shares.size();
    }

    /** Gives each receiver messages of a single channel, or messages without a channel, chosen at random among those available. */
    private void serveFromAnyChannel() {
        List<Integer> open = new ArrayList<>(
                deliveries.visibleBuckets(request, now));
        while (!stopped && unserved() > 0 && !open.isEmpty()) {
            int chosen = ThreadLocalRandom.current().nextInt(open.size());
            int before = shares.size();
            int receivers = open.size() == 1 ? unserved() : 1;
            serve(List.of(open.get(chosen)), receivers);
            if (shares.size() < before + receivers) {
                open.remove(chosen);
            }
        }
    }

    /** Claims for the next receivers, and adds a share for each one that gets something. */
    private void serve(List<Integer> buckets, int receivers) {
        int wanted = Arrays.stream(request.limits(), shares.size(), shares.size() + receivers)
                .sum();
        List<Delivery> claimed = claim(next(buckets, wanted));
        for (int from = 0; from < claimed.size(); ) {
            int to = Math.min(from + request.limits()[shares.size()], claimed.size());
            shares.add(List.copyOf(claimed.subList(from, to)));
            from = to;
        }
    }

    /** The deliveries to claim, in the order of the response. That is the order of sending, unless buckets or noisy groups decide. */
    private List<DeliveryKey> next(List<Integer> buckets, int wanted) {
        List<Locked> locked = lock(buckets, wanted);
        if (locked.size() >= wanted && locked.get(0).hasMessageGroup()) {
            List<Locked> oldest = Stream.concat(
                            locked.stream().filter(Locked::hasMessageGroup), lock(UNGROUPED_BUCKETS, wanted).stream())
                    .toList();
            return choose(fairQueues.choose(request, now, oldest, wanted, this::isDeliverable), wanted);
        }
        List<DeliveryKey> keys = choose(locked, wanted);
        return bucketing == Bucketing.NONE
                ? keys.stream()
                        .sorted(Comparator.comparingLong(DeliveryKey::id))
                        .toList()
                : keys;
    }

    private List<Locked> lock(List<Integer> buckets, int wanted) {
        List<Scan> scans = buckets.stream()
                .map(bucket -> watermarks.begin(request, bucket))
                .toList();
        List<Locked> locked = deliveries.lockVisible(request, scans, now, wanted);
        // The messages of queues with channels may return to their original position, before any watermark.
        if (bucketing != Bucketing.CHANNEL) {
            recordWatermarks(scans, locked, wanted);
        }
        boolean obstructed = !locked.stream().allMatch(this::isDeliverable);
        return obstructed && locked.size() == wanted
                ? deliveries.lockVisible(request, scans, now, wanted + ClaimResult.MAX_REMOVALS)
                : locked;
    }

    private void recordWatermarks(List<Scan> scans, List<Locked> locked, int limit) {
        int read = 0;
        for (int i = 0; i < scans.size() && read < limit; i++) {
            Scan scan = scans.get(i);
            int first = read;
            while (read < locked.size() && locked.get(read).key().bucket() == scan.bucket()) {
                read++;
            }
            if (read == first) {
                scan.foundNothing(now);
            } else {
                scan.found(
                        locked.get(first).key().visibleAt(),
                        locked.get(first).key().id(),
                        now);
            }
        }
    }

    /** Returns the deliveries to claim, and removes those before them that must not be delivered. */
    private List<DeliveryKey> choose(List<Locked> locked, int wanted) {
        LockResult targetLock = locked.stream().anyMatch(this::isExhausted)
                ? tryLock(Objects.requireNonNull(target))
                : LockResult.LOCKED;
        if (targetLock == LockResult.GONE) {
            target = null; // so the messages are delivered instead
        }
        List<DeliveryKey> chosen = new ArrayList<>();
        List<DeliveryKey> tooOld = new ArrayList<>();
        List<DeliveryKey> exhausted = new ArrayList<>();
        long removedBytes = 0;
        for (Locked row : locked) {
            if (chosen.size() == wanted || removedBytes >= ClaimResult.MAX_REMOVED_BYTES) {
                break;
            }
            if (isExpired(row)) {
                tooOld.add(row.key());
                removedBytes += row.bytes();
            } else if (isExhausted(row)) {
                if (targetLock == LockResult.LOCKED) {
                    exhausted.add(row.key());
                    removedBytes += row.bytes();
                }
            } else if (bytes + row.bytes() <= maxBytes) {
                chosen.add(row.key());
                bytes += row.bytes();
            } else {
                stopped = true;
                break;
            }
        }
        remove(tooOld, exhausted);
        return chosen;
    }

    private LockResult tryLock(DeadLetterTarget deadLetters) {
        return deadLetters.onTimeout() ? LockResult.BUSY : deliveries.tryLock(deadLetters);
    }

    private void remove(List<DeliveryKey> tooOld, List<DeliveryKey> exhausted) {
        if (!tooOld.isEmpty()) {
            deliveries.delete(tooOld);
            tooOld.forEach(key -> expired.add(key.id()));
            stopped = true;
        }
        if (!exhausted.isEmpty()) {
            deliveries.deadLetter(exhausted, Objects.requireNonNull(target), now);
            exhausted.forEach(key -> deadLettered.add(key.id()));
            stopped = true;
        }
    }

    private boolean isDeliverable(Locked row) {
        return !isExpired(row) && !isExhausted(row);
    }

    private boolean isExpired(Locked row) {
        return request.isExpired(target, row.sentAt(), row.key().visibleAt(), row.receives(), now);
    }

    private boolean isExhausted(Locked row) {
        return target != null && row.receives() >= target.maxReceiveCount();
    }

    /** Returns the deliveries in the order of the keys. */
    private List<Delivery> claim(List<DeliveryKey> keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        Map<Long, DeliveryRow> rows = new HashMap<>();
        deliveries.claim(request, keys, now).forEach(row -> rows.put(row.id(), row));
        return keys.stream()
                .map(key -> Objects.requireNonNull(rows.get(key.id())))
                .map(row ->
                        request.delivery(row.message(), row.bucket(), row.receiveCount(), row.firstReceivedAt(), now))
                .toList();
    }
}
