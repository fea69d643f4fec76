package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimTrace;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.deadletter.ExhaustedMessage;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.standard.ChannelRotation.Turn;
import dev.polyqueue.engine.message.standard.ClaimRepository.Claimed;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.WatermarkCache;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One claim on a standard queue. It locks the next visible deliveries and hides those that it delivers. On the way, it
 * deletes expired messages, and hands those that were received too often to the {@link DeadLetterSink}.
 *
 * <p>The claims of a batch share their statements. So {@link StandardMessageProcessor#claim} takes all of them through
 * the same steps until each is done: {@link #nextSearch}, {@link #select}, {@link #deliver}.
 */
final class StandardClaim {

    /**
     * The buckets of an SQS queue, in reading order. Those with message groups come first, so that a claim notices a
     * fair queue without a further statement.
     */
    private static final List<Integer> SQS_BUCKETS =
            List.of(Buckets.GROUPED_RECEIVED, Buckets.GROUPED, Buckets.RECEIVED, Buckets.DEFAULT);

    private static final List<Integer> NEW_BUCKETS = List.of(Buckets.GROUPED, Buckets.DEFAULT);
    private static final List<Integer> UNGROUPED_BUCKETS = List.of(Buckets.RECEIVED, Buckets.DEFAULT);

    private static final List<Integer> PRIORITY_BUCKETS =
            IntStream.rangeClosed(Buckets.DEFAULT, Buckets.MAX_PRIORITY).boxed().toList();

    private final ClaimRepository claims;
    private final FairQueueScheduler fairScheduler;
    private final WatermarkCache watermarks;
    private final DeadLetterSink deadLetters;
    private final ChannelRotation channels;
    private final Bucketing bucketing;
    private final long now;
    private final ClaimBudget budget;
    private final List<List<Delivery>> deliveriesByReceiver = new ArrayList<>();
    private final List<Long> expired = new ArrayList<>();
    private ClaimRequest request;
    private @Nullable DeadLetterRoute route;
    private int deadLettered;
    private long bytes;

    /** Whether the claim has stopped although more messages may be visible. */
    private boolean stopped;

    /** The searches that may still find messages, each as a list of buckets. Only channels make for more than one. */
    private final List<List<Integer>> remainingSearches = new ArrayList<>();

    /** Whether channels beyond the {@link #remainingSearches} may have messages. */
    private boolean hasUnlistedChannels;

    /** The index of the current search in {@link #remainingSearches}. */
    private int currentSearch;

    /** The number of receivers that will have been served after the current search, if it finds enough. */
    private int receiversAfterSearch;

    /** @param turn null unless the request {@link #takesAnyChannel} */
    StandardClaim(
            ClaimRepository claims,
            FairQueueScheduler fairScheduler,
            WatermarkCache watermarks,
            DeadLetterSink deadLetters,
            ChannelRotation channels,
            ClaimRequest request,
            @Nullable Turn turn,
            long now,
            ClaimBudget budget) {
        this.claims = claims;
        this.fairScheduler = fairScheduler;
        this.watermarks = watermarks;
        this.deadLetters = deadLetters;
        this.channels = channels;
        this.bucketing = request.queue().settings().bucketing();
        this.now = now;
        this.budget = budget;
        this.route = deadLetters.route(request.queue(), request.consumerGroup());
        this.request = route == null || deadLetters.isOpen(route) ? request : request.skippingExhausted(route);
        if (turn == null) {
            remainingSearches.add(fixedBuckets());
        } else {
            turn.buckets().forEach(bucket -> remainingSearches.add(List.of(bucket)));
            hasUnlistedChannels = turn.partial();
            begin(Buckets.DEFAULT); // lowers its watermark, even if other buckets satisfy this claim
        }
    }

    /**
     * Whether the request is for any channel. Each receiver then gets the messages of one channel chosen at random,
     * where "no channel" counts as a channel.
     */
    static boolean takesAnyChannel(ClaimRequest request) {
        return request.channel() == null && request.queue().settings().bucketing() == Bucketing.CHANNEL;
    }

    private List<Integer> fixedBuckets() {
        return switch (bucketing) {
            case CHANNEL -> List.of(Objects.requireNonNull(request.channel()).bucket());
            case PRIORITY -> PRIORITY_BUCKETS;
            case RECEIVE_STATE -> request.onlyNew() ? NEW_BUCKETS : SQS_BUCKETS;
        };
    }

    int consumerGroupId() {
        return request.consumerGroup().id();
    }

    boolean isDone() {
        return stopped || remainingSearches.isEmpty() || deliveriesByReceiver.size() == request.limits().length;
    }

    /** Returns the search for the receivers that are served next. */
    BucketSearch nextSearch() {
        currentSearch = ThreadLocalRandom.current().nextInt(remainingSearches.size());
        receiversAfterSearch =
                remainingSearches.size() == 1 ? request.limits().length : deliveriesByReceiver.size() + 1;
        return search(
                remainingSearches.get(currentSearch),
                Arrays.stream(request.limits(), deliveriesByReceiver.size(), receiversAfterSearch)
                        .sum());
    }

    private BucketSearch search(List<Integer> buckets, int wanted) {
        return new BucketSearch(request, buckets.stream().map(this::begin).toList(), now, wanted);
    }

    /**
     * Begins the scan of a bucket. A claim for any channel has no watermarks for the channels. It does not visit every
     * channel, so it could not lower them all after a late commit.
     */
    private Scan begin(int bucket) {
        Channel channel = request.channel();
        if (takesAnyChannel(request) && bucket != Buckets.DEFAULT) {
            return watermarks.fromBeginning(bucket);
        }
        return watermarks.begin(request, bucket, channel == null ? List.of() : List.of(channel));
    }

    /**
     * Selects the deliveries to claim from those that a search has locked, in the order of the response. That is the
     * order of sending, unless priorities, channels or noisy groups decide.
     */
    List<SelectedDelivery> select(BucketSearch search, List<LockedDelivery> found) {
        int wanted = search.limit();
        List<LockedDelivery> locked = lockMoreIfUndeliverable(search, found);
        boolean fair = !request.onlyNew()
                && locked.size() >= wanted
                && locked.getFirst().hasMessageGroup();
        if (fair) {
            BucketSearch ungrouped = search(UNGROUPED_BUCKETS, wanted);
            List<LockedDelivery> oldest = Stream.concat(
                            locked.stream().filter(LockedDelivery::hasMessageGroup),
                            lockMoreIfUndeliverable(ungrouped, lock(ungrouped)).stream())
                    .toList();
            locked = fairScheduler.choose(request, now, oldest, wanted, this::isDeliverable);
        }
        Plan plan = new Plan(locked, wanted);
        if (route != null && !plan.exhausted.isEmpty()) {
            LockResult target = deadLetters.move(route, plan.exhausted, now);
            if (target == LockResult.BUSY) {
                // They stay, and there may be more of them than a search can lock.
                request = request.skippingExhausted(route);
                BucketSearch others = search(remainingSearches.get(currentSearch), wanted);
                return select(others, lock(others));
            }
            if (target == LockResult.GONE) {
                route = null; // so the messages are delivered instead
                plan = new Plan(locked, wanted);
            }
        }
        Stream<LockedDelivery> rows = carryOut(plan).stream();
        return assign((bucketing == Bucketing.RECEIVE_STATE && !fair
                        ? rows.sorted(Comparator.comparingLong(row -> row.key().id()))
                        : rows)
                .toList());
    }

    /** Gives each delivery the name of the receiver that {@link #deliver} will hand it to. */
    private List<SelectedDelivery> assign(List<LockedDelivery> rows) {
        List<SelectedDelivery> selected = new ArrayList<>(rows.size());
        for (int receiver = deliveriesByReceiver.size(); selected.size() < rows.size(); receiver++) {
            String consumer = request.consumers().get(receiver);
            int to = Math.min(selected.size() + request.limits()[receiver], rows.size());
            for (LockedDelivery row : rows.subList(selected.size(), to)) {
                boolean unconfirmed = request.needsConfirmation(route, row.receives());
                selected.add(new SelectedDelivery(row, request, consumer, now, unconfirmed));
            }
        }
        return selected;
    }

    /** Divides the claimed messages among the receivers of the current search. */
    void deliver(List<SelectedDelivery> selected, Map<DeliveryId, Claimed> rows) {
        List<Delivery> claimed = selected.stream()
                .map(each -> delivery(
                        each, Objects.requireNonNull(rows.get(each.key().deliveryId()))))
                .toList();
        for (int from = 0; from < claimed.size(); ) {
            int to = Math.min(from + request.limits()[deliveriesByReceiver.size()], claimed.size());
            deliveriesByReceiver.add(List.copyOf(claimed.subList(from, to)));
            from = to;
        }
        if (deliveriesByReceiver.size() < receiversAfterSearch) {
            remainingSearches.remove(currentSearch);
        }
        // The messages of a whole turn can be locked, or unfit for this claim
        if (remainingSearches.isEmpty() && hasUnlistedChannels && !stopped) {
            hasUnlistedChannels = false;
            channels.all(request, now).forEach(bucket -> remainingSearches.add(List.of(bucket)));
        }
    }

    private Delivery delivery(SelectedDelivery selected, Claimed claimed) {
        DeliveryRow row = claimed.row();
        ClaimTrace trace = new ClaimTrace(claimed.changeId(), selected.unconfirmed(), null);
        return request.delivery(row.message(), row.bucket(), row.receiveCount(), row.firstReceivedAt(), now, trace);
    }

    /** Returns the result, once the claim {@link #isDone}. */
    ClaimResult result() {
        while (!stopped && deliveriesByReceiver.size() < request.limits().length) {
            deliveriesByReceiver.add(List.of());
        }
        return new ClaimResult(deliveriesByReceiver, bytes, expired, deadLettered, false, false);
    }

    /**
     * Records the watermarks of a search. If it found expired messages or dead letters, there may be many more of them,
     * so it locks a larger number of rows.
     */
    private List<LockedDelivery> lockMoreIfUndeliverable(BucketSearch search, List<LockedDelivery> found) {
        recordWatermarks(search.scans(), found, search.limit());
        return found.size() == search.limit() && !found.stream().allMatch(this::isDeliverable)
                ? lock(search.withLimit(search.limit() + ClaimResult.MAX_REMOVALS))
                : found;
    }

    private List<LockedDelivery> lock(BucketSearch search) {
        return Objects.requireNonNull(claims.lockVisible(List.of(search)).get(search));
    }

    private void recordWatermarks(List<Scan> scans, List<LockedDelivery> locked, int limit) {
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
                // In a channel, a released message can return to this time with a lower ID.
                scan.found(key.visibleAt(), bucketing == Bucketing.CHANNEL ? 0 : key.id(), now);
            }
        }
    }

    /** Deletes the expired messages of a plan whose dead letters have moved, and returns the deliveries to claim. */
    private List<LockedDelivery> carryOut(Plan plan) {
        claims.expire(request, plan.expired, now);
        plan.expired.forEach(key -> expired.add(key.id()));
        deadLettered += plan.exhausted.size();
        bytes += plan.selectedBytes;
        budget.spend(plan.selectedBytes);
        stopped |= plan.full || !plan.expired.isEmpty() || !plan.exhausted.isEmpty();
        return plan.selected;
    }

    private boolean isDeliverable(LockedDelivery row) {
        return !isExpired(row) && !isExhausted(row);
    }

    private boolean isExpired(LockedDelivery row) {
        return request.isExpired(route, row.sentAt(), row.key().visibleAt(), row.receives(), now);
    }

    private boolean isExhausted(LockedDelivery row) {
        return route != null && row.receives() >= route.target().maxReceiveCount();
    }

    /** Decides, without any statement, what happens to the locked deliveries. */
    private final class Plan {

        final List<LockedDelivery> selected = new ArrayList<>();
        final List<DeliveryKey> expired = new ArrayList<>();
        final List<ExhaustedMessage> exhausted = new ArrayList<>();
        long selectedBytes;

        /** Whether the next message is too large for this claim. */
        boolean full;

        private long removedBytes;

        Plan(List<LockedDelivery> locked, int wanted) {
            for (LockedDelivery row : locked) {
                if (full || selected.size() == wanted || removedBytes >= ClaimResult.MAX_REMOVED_BYTES) {
                    break;
                }
                DeliveryKey key = row.key();
                if (isExpired(row)) {
                    expired.add(key);
                    removedBytes += row.bytes();
                } else if (isExhausted(row)) {
                    if (hasMemoryToMove(row)) {
                        exhausted.add(ExhaustedMessage.standard(key.id(), key.bucket(), key.visibleAt(), row.bytes()));
                        removedBytes += row.bytes();
                    }
                } else if (fits(row)) {
                    selected.add(row);
                    selectedBytes += row.bytes();
                } else {
                    full = true;
                }
            }
        }

        private boolean hasMemoryToMove(LockedDelivery row) {
            return !Objects.requireNonNull(route).passesThroughMemory() || removedBytes + row.bytes() <= budget.left();
        }

        private boolean fits(LockedDelivery row) {
            long before = bytes + selectedBytes;
            return selectedBytes + row.bytes() <= budget.left()
                    && (before == 0 || row.bytes() <= request.maxBytes() - before);
        }
    }
}
