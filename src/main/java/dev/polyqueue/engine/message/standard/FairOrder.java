package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.standard.DeliveryRepository.Locked;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Chooses the messages for one claim on a fair queue (SQS contract section 5.11): the oldest of all quiet groups, and if there is none,
 * the oldest of the noisy group with the fewest in flight. It chooses one by one, because each may make its group noisy.
 */
final class FairOrder {

    private static final Comparator<Locked> OLDEST_FIRST = Comparator.comparing(FairOrder::isNew)
            .thenComparingLong(row -> row.key().visibleAt())
            .thenComparingLong(row -> row.key().id());

    /** @param rank 0 if its group was quiet; the higher, the more its group had in flight */
    private record Choice(Locked row, long rank) {}

    private final InFlightCounts inFlight;
    private final Predicate<Locked> isDeliverable;
    private final Function<List<HashRange>, List<Locked>> lockOldest;

    private final Set<Locked> known = new HashSet<>();
    private final Set<List<HashRange>> searched = new HashSet<>();
    private final NavigableSet<Locked> candidates = new TreeSet<>(OLDEST_FIRST);
    private final List<Locked> undeliverable = new ArrayList<>();
    private final Map<Long, Long> ranks = new HashMap<>();

    /** What is left of the oldest messages that have a group. No message of a group is older than its first one here. */
    private final Set<Locked> head = new HashSet<>();

    /**
     * @param inFlight gets the chosen messages added
     * @param lockOldest locks the oldest messages of some groups, as many as are wanted, including those that are locked already
     */
    FairOrder(
            InFlightCounts inFlight,
            Predicate<Locked> isDeliverable,
            Function<List<HashRange>, List<Locked>> lockOldest) {
        this.inFlight = inFlight;
        this.isDeliverable = isDeliverable;
        this.lockOldest = lockOldest;
    }

    /**
     * Returns all undeliverable messages that it has met, so that those of noisy groups are removed too, and then the chosen ones: first
     * those of quiet groups, and each kind in the order of sending.
     *
     * @param oldest the oldest messages with a group and the oldest without, of each as many as are wanted if there are so many
     */
    List<Locked> choose(List<Locked> oldest, int wanted) {
        consider(oldest);
        candidates.stream().filter(Locked::hasMessageGroup).forEach(head::add);
        boolean hasMore = oldest.stream().filter(Locked::hasMessageGroup).count() >= wanted;
        List<Choice> choices = new ArrayList<>();
        while (choices.size() < wanted) {
            Optional<Choice> next = next(hasMore);
            if (next.isEmpty()) {
                break;
            }
            Locked row = next.get().row();
            choices.add(next.get());
            candidates.remove(row);
            head.remove(row);
            inFlight.add(row.messageGroupHash());
        }
        choices.sort(Comparator.comparingLong(Choice::rank)
                .thenComparingLong(choice -> choice.row().key().id()));
        List<Locked> rows = new ArrayList<>(undeliverable);
        choices.forEach(choice -> rows.add(choice.row()));
        return rows;
    }

    private Optional<Choice> next(boolean hasMore) {
        List<Long> noisy = inFlight.noisy();
        Optional<Locked> quiet =
                oldest(HashRange.allExcept(noisy), row -> !noisy.contains(row.messageGroupHash()), hasMore);
        if (quiet.isPresent()) {
            return Optional.of(new Choice(quiet.get(), 0));
        }
        for (long group : noisy) {
            Optional<Locked> found = oldest(HashRange.only(group), row -> row.messageGroupHash() == group, hasMore);
            if (found.isPresent()) {
                return Optional.of(new Choice(found.get(), ranks.computeIfAbsent(group, inFlight::of)));
            }
        }
        return Optional.empty();
    }

    private Optional<Locked> oldest(List<HashRange> groups, Predicate<Locked> matches, boolean hasMore) {
        if (hasMore && head.stream().noneMatch(matches) && searched.add(groups)) {
            consider(lockOldest.apply(groups));
        }
        return candidates.stream().filter(matches).findFirst();
    }

    private void consider(List<Locked> rows) {
        for (Locked row : rows) {
            if (known.add(row)) {
                (isDeliverable.test(row) ? candidates : undeliverable).add(row);
            }
        }
    }

    private static boolean isNew(Locked row) {
        return Buckets.isNeverReceived(row.key().bucket());
    }
}
