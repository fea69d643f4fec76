package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimBudget;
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
import java.util.Collection;
import java.util.Comparator;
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
 *
 * <p>The claims of a batch share their statements, so {@link StandardMessages#claim} takes them through the same steps until each is
 * done: {@link #nextSearch}, {@link #choose}, {@link #deliver}.
 */
final class StandardClaim {

    /** In the order in which they are read. Those of fair queues come first, so that a claim notices if they are in use. */
    private static final List<Integer> PLAIN_BUCKETS = List.of(
            Buckets.GROUPED_RECEIVED, Buckets.GROUPED, Buckets.RECEIVED, Buckets.DEFAULT);

    private static final List<Integer> UNGROUPED_BUCKETS = List.of(Buckets.RECEIVED, Buckets.DEFAULT);

    private static final List<Integer> PRIORITY_BUCKETS =
            IntStream.rangeClosed(Buckets.DEFAULT, Buckets.MAX_PRIORITY).boxed().toList();

    private final DeliveryRepository deliveries;
    private final FairQueues fairQueues;
    private final Watermarks watermarks;
    private final ClaimRequest request;
    private final Bucketing bucketing;
    private final long now;
    private final ClaimBudget budget;
    private final List<List<Delivery>> shares = new ArrayList<>();
    private final List<Long> expired = new ArrayList<>();
    private final List<Long> deadLettered = new ArrayList<>();
    private @Nullable DeadLetterTarget target;
    private long bytes;

    /** Whether it has stopped although more messages may be visible. */
    private boolean stopped;

    /** What is left to read. Each element is the buckets of one search. */
    private final List<List<Integer>> open = new ArrayList<>();

    /** The element of {@link #open} that the current search reads. */
    private int current;

    /** The number of shares after the current search, if each of its receivers gets something. */
    private int goal;

    /** @param channelBuckets those of its consumer group with a visible delivery, if it {@link #takesAnyChannel} */
    StandardClaim(
            DeliveryRepository deliveries,
            FairQueues fairQueues,
            Watermarks watermarks,
            ClaimRequest request,
            Collection<Integer> channelBuckets,
            long now,
            ClaimBudget budget) {
        this.deliveries = deliveries;
        this.fairQueues = fairQueues;
        this.watermarks = watermarks;
        this.request = request;
        this.bucketing = request.queue().settings().bucketing();
        this.now = now;
        this.budget = budget;
        this.target = request.deadLetters().get();
        open.add(firstBuckets());
        if (takesAnyChannel(request)) {
            channelBuckets.forEach(bucket -> open.add(List.of(bucket)));
            begin(Buckets.DEFAULT); // lowers its watermark, even if other buckets satisfy this claim
        }
    }

    /** Whether each of its receivers gets messages of a single channel, or without one, chosen at random among those available. */
    static boolean takesAnyChannel(ClaimRequest request) {
        return request.channel() == null && request.queue().settings().bucketing() == Bucketing.CHANNEL;
    }

    private List<Integer> firstBuckets() {
        Channel channel = request.channel();
        return switch (bucketing) {
            case CHANNEL -> List.of(channel == null ? Buckets.DEFAULT : channel.bucket());
            case PRIORITY -> PRIORITY_BUCKETS;
            case NONE -> PLAIN_BUCKETS;
        };
    }

    int consumerGroupId() {
        return request.consumerGroup().id();
    }

    boolean isDone() {
        return stopped || open.isEmpty() || shares.size() == request.limits().length;
    }

    /** Where to look for the messages of the next receivers. */
    Search nextSearch() {
        current = ThreadLocalRandom.current().nextInt(open.size());
        goal = open.size() == 1 ? request.limits().length : shares.size() + 1;
        return search(
                open.get(current),
                Arrays.stream(request.limits(), shares.size(), goal).sum());
    }

    private Search search(List<Integer> buckets, int wanted) {
        return new Search(request, buckets.stream().map(this::begin).toList(), now, wanted);
    }

    /**
     * Dead letters of OCI keep their position when they arrive. And a claim for any channel does not read them all, so it could not
     * pass on to their watermarks what it was told about late commits.
     */
    private Scan begin(int bucket) {
        Channel channel = request.channel();
        if (request.consumerGroup().isDeadLetterGroup() || takesAnyChannel(request) && bucket != Buckets.DEFAULT) {
            return watermarks.fromBeginning(bucket);
        }
        return watermarks.begin(request, bucket, channel == null ? List.of() : List.of(channel));
    }

    /** The deliveries to claim, in the order of the response. That is the order of sending, unless buckets or noisy groups decide. */
    List<Chosen> choose(Search search, List<Locked> found) {
        int wanted = search.limit();
        List<Locked> locked = reachPastObstacles(search, found);
        boolean fair = locked.size() >= wanted && locked.get(0).hasMessageGroup();
        if (fair) {
            Search ungrouped = search(UNGROUPED_BUCKETS, wanted);
            List<Locked> oldest = Stream.concat(
                            locked.stream().filter(Locked::hasMessageGroup),
                            reachPastObstacles(ungrouped, lock(ungrouped)).stream())
                    .toList();
            locked = fairQueues.choose(request, now, oldest, wanted, this::isDeliverable);
        }
        Stream<DeliveryKey> keys = deliverable(locked, wanted).stream();
        return (bucketing == Bucketing.NONE && !fair ? keys.sorted(Comparator.comparingLong(DeliveryKey::id)) : keys)
                .map(key -> new Chosen(key, request, now))
                .toList();
    }

    /**
     * Adds a share for each receiver of the current search that gets something. A chosen delivery can be missing if Citus has moved the
     * shard and left the lock behind. Somebody else has then claimed it, and the next claim goes on.
     */
    void deliver(List<Chosen> chosen, Map<DeliveryId, DeliveryRow> rows) {
        List<Delivery> claimed = chosen.stream()
                .map(each -> rows.get(each.key().deliveryId()))
                .filter(Objects::nonNull)
                .map(row ->
                        request.delivery(row.message(), row.bucket(), row.receiveCount(), row.firstReceivedAt(), now))
                .toList();
        stopped |= claimed.size() < chosen.size();
        for (int from = 0; from < claimed.size(); ) {
            int to = Math.min(from + request.limits()[shares.size()], claimed.size());
            shares.add(List.copyOf(claimed.subList(from, to)));
            from = to;
        }
        if (shares.size() < goal) {
            open.remove(current);
        }
    }

    /** What it has done, once it {@link #isDone}. */
    ClaimResult result() {
        while (!stopped && shares.size() < request.limits().length) {
            shares.add(List.of());
        }
        return new ClaimResult(shares, bytes, expired, deadLettered, target);
    }

    /** Records how far a search has come. If it has found what cannot be delivered, there may be much more of that, so it locks more. */
    private List<Locked> reachPastObstacles(Search search, List<Locked> found) {
        recordWatermarks(search.scans(), found, search.limit());
        return found.size() == search.limit() && !found.stream().allMatch(this::isDeliverable)
                ? lock(search.withLimit(search.limit() + ClaimResult.MAX_REMOVALS))
                : found;
    }

    private List<Locked> lock(Search search) {
        return Objects.requireNonNull(deliveries.lockVisible(List.of(search)).get(search));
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
                DeliveryKey key = locked.get(first).key();
                scan.found(
                        key.visibleAt(),
                        bucketing == Bucketing.CHANNEL ? 0 : key.id(),
                        now); // a released one may have any ID
            }
        }
    }

    /** Returns the deliveries to claim, and removes those before them that must not be delivered. */
    private List<DeliveryKey> deliverable(List<Locked> locked, int wanted) {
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
            } else if (row.bytes() <= budget.left() && (bytes == 0 || row.bytes() <= request.maxBytes() - bytes)) {
                chosen.add(row.key());
                bytes += row.bytes();
                budget.spend(row.bytes());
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
}
