package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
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
 * Chooses the messages for one claim on a fair queue (SQS contract section 5.11). The next message is the oldest of all
 * quiet groups. If there is none, it is the oldest of the noisy group with the fewest in flight. Messages are chosen
 * one by one, because each may make its group noisy.
 */
final class FairOrder {

    private static final Comparator<LockedDelivery> OLDEST_FIRST = Comparator.comparing(FairOrder::isNew)
            .thenComparingLong(row -> row.key().visibleAt())
            .thenComparingLong(row -> row.key().id());

    /** @param rank 0 if the message's group was quiet, else the number of messages that the group had in flight */
    private record Choice(LockedDelivery row, long rank) {}

    private final InFlightCounts inFlight;
    private final Predicate<LockedDelivery> isDeliverable;
    private final Function<List<HashRange>, List<LockedDelivery>> lockOldest;

    private final Set<LockedDelivery> known = new HashSet<>();
    private final Set<List<HashRange>> searched = new HashSet<>();
    private final NavigableSet<LockedDelivery> candidates = new TreeSet<>(OLDEST_FIRST);
    private final List<LockedDelivery> undeliverable = new ArrayList<>();
    private final Map<Long, Long> ranks = new HashMap<>();

    /**
     * The queue's oldest grouped messages that are not chosen yet. A group that occurs here has no older message, so it
     * needs no further search.
     */
    private final Set<LockedDelivery> head = new HashSet<>();

    /**
     * @param inFlight the current counts, to which the chosen messages are added
     * @param lockOldest locks the oldest messages of some groups, up to the wanted number. Its result includes those
     *     that this transaction has already locked
     */
    FairOrder(
            InFlightCounts inFlight,
            Predicate<LockedDelivery> isDeliverable,
            Function<List<HashRange>, List<LockedDelivery>> lockOldest) {
        this.inFlight = inFlight;
        this.isDeliverable = isDeliverable;
        this.lockOldest = lockOldest;
    }

    /**
     * Returns the undeliverable messages that it came across, so that the claim removes them, followed by the chosen
     * ones. Messages of quiet groups come before those of noisy groups, each in the order of sending.
     *
     * @param oldest the oldest messages with a group and the oldest without one, up to {@code wanted} of each
     */
    List<LockedDelivery> choose(List<LockedDelivery> oldest, int wanted) {
        consider(oldest);
        candidates.stream().filter(LockedDelivery::hasMessageGroup).forEach(head::add);
        boolean hasMore =
                oldest.stream().filter(LockedDelivery::hasMessageGroup).count() >= wanted;
        List<Choice> choices = new ArrayList<>();
        while (choices.size() < wanted) {
            Optional<Choice> next = next(hasMore);
            if (next.isEmpty()) {
                break;
            }
            LockedDelivery row = next.get().row();
            choices.add(next.get());
            candidates.remove(row);
            head.remove(row);
            inFlight.add(row.messageGroupHash());
        }
        choices.sort(Comparator.comparingLong(Choice::rank)
                .thenComparingLong(choice -> choice.row().key().id()));
        List<LockedDelivery> rows = new ArrayList<>(undeliverable);
        choices.forEach(choice -> rows.add(choice.row()));
        return rows;
    }

    private Optional<Choice> next(boolean hasMore) {
        List<Long> noisy = inFlight.noisy();
        Optional<LockedDelivery> quiet =
                oldest(HashRange.allExcept(noisy), row -> !noisy.contains(row.messageGroupHash()), hasMore);
        if (quiet.isPresent()) {
            return Optional.of(new Choice(quiet.get(), 0));
        }
        for (long group : noisy) {
            Optional<LockedDelivery> found =
                    oldest(HashRange.only(group), row -> row.messageGroupHash() == group, hasMore);
            if (found.isPresent()) {
                return Optional.of(new Choice(found.get(), ranks.computeIfAbsent(group, inFlight::of)));
            }
        }
        return Optional.empty();
    }

    private Optional<LockedDelivery> oldest(
            List<HashRange> groups, Predicate<LockedDelivery> matches, boolean hasMore) {
        if (hasMore && head.stream().noneMatch(matches) && searched.add(groups)) {
            consider(lockOldest.apply(groups));
        }
        return candidates.stream().filter(matches).findFirst();
    }

    private void consider(List<LockedDelivery> rows) {
        for (LockedDelivery row : rows) {
            if (known.add(row)) {
                (isDeliverable.test(row) ? candidates : undeliverable).add(row);
            }
        }
    }

    private static boolean isNew(LockedDelivery row) {
        return Buckets.isNeverReceived(row.key().bucket());
    }
}
