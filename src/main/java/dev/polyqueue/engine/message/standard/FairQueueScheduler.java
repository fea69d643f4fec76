package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import dev.polyqueue.engine.message.standard.FairQueueRepository.Found;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.WatermarkCache;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.springframework.stereotype.Component;

/** Runs {@link FairOrder} against the database. */
@Component
class FairQueueScheduler {

    private static final List<Integer> BUCKETS = List.of(Buckets.GROUPED_RECEIVED, Buckets.GROUPED);

    private final FairQueueRepository repository;
    private final WatermarkCache watermarks;
    private final InFlightCache inFlight = new InFlightCache(System::nanoTime);

    FairQueueScheduler(FairQueueRepository repository, WatermarkCache watermarks) {
        this.repository = repository;
        this.watermarks = watermarks;
    }

    /**
     * Returns locked deliveries in the order of {@link FairOrder#choose}.
     *
     * @param oldest begins with the oldest delivery that has a message group
     */
    List<LockedDelivery> choose(
            ClaimRequest request,
            long now,
            List<LockedDelivery> oldest,
            int wanted,
            Predicate<LockedDelivery> isDeliverable) {
        InFlightCounts counts =
                inFlight.get(request.consumerGroup().id(), now, () -> repository.countInFlight(request, now));
        DeliveryKey first = oldest.getFirst().key();
        return new FairOrder(counts, isDeliverable, groups -> {
                    List<LockedDelivery> locked = lock(request, now, first, groups, wanted);
                    return locked.size() == wanted && !locked.stream().allMatch(isDeliverable)
                            ? lock(request, now, first, groups, wanted + ClaimResult.MAX_REMOVALS)
                            : locked;
                })
                .choose(oldest, wanted);
    }

    /** @param first the oldest grouped delivery that could be locked, where the scan can start */
    private List<LockedDelivery> lock(
            ClaimRequest request, long now, DeliveryKey first, List<HashRange> groups, int limit) {
        List<Scan> scans = BUCKETS.subList(BUCKETS.indexOf(first.bucket()), BUCKETS.size()).stream()
                .map(bucket -> watermarks.begin(request, bucket, groups))
                .toList();
        ToLongFunction<Scan> start =
                scan -> Math.max(scan.startVisibleAt(), scan.bucket() == first.bucket() ? first.visibleAt() : 0);
        List<Found> found = repository.lockVisible(request, scans, start, groups, now, limit);
        for (Scan scan : scans) {
            Optional<Found> earliest = found.stream()
                    .filter(each -> each.row().key().bucket() == scan.bucket())
                    .findFirst();
            if (earliest.isPresent()) {
                scan.found(earliest.get().firstVisibleAt(), 0, now);
            } else if (found.size() < limit || found.getFirst().row().key().bucket() > scan.bucket()) {
                scan.foundNothing(now);
            }
        }
        return found.stream().map(Found::row).toList();
    }
}
