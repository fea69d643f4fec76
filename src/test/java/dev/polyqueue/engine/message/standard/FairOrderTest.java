package dev.polyqueue.engine.message.standard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of fair queues, with a list in place of the database. Groups are known by their hashes. */
class FairOrderTest {

    private static final long NONE = NewDelivery.NO_MESSAGE_GROUP;
    private static final long NOISY = 5;
    private static final long QUIET = 7;

    private final List<LockedDelivery> visible = new ArrayList<>();
    private int searches;

    @ParameterizedTest
    @CsvSource({"29, 29, false", "30, 30, true", "30, 299, true", "30, 300, false", "1001, 10000, true"})
    void aGroupIsNoisyWithThirtyInFlightAndMoreThanATenthOfTheTotal(long own, long total, boolean noisy) {
        assertThat(new InFlightCounts(total, Map.of(NOISY, own)).noisy().contains(NOISY))
                .isEqualTo(noisy);
    }

    @Test
    void withoutANoisyGroupTheOldestComeFirstAndNothingIsSearched() {
        send(NOISY, 2);
        send(NONE, 1);
        send(QUIET, 10);

        assertThat(groups(choose(4, 0, Map.of()))).containsExactly(NOISY, NOISY, NONE, QUIET);
        assertThat(searches).isZero();
    }

    @Test
    void aGroupTurnsNoisyDuringAClaimAndTheClaimIsStillFilled() {
        send(NOISY, 100);
        send(QUIET, 1);

        assertThat(groups(choose(5, 28, Map.of(NOISY, 28L)))).containsExactly(NOISY, NOISY, QUIET, NOISY, NOISY);
        assertThat(searches).isEqualTo(1);
    }

    @Test
    void messagesWithoutAGroupAreNeverNoisy() {
        send(NOISY, 100);
        send(NONE, 100);

        assertThat(groups(choose(50, 100, Map.of(NOISY, 100L)))).hasSize(50).containsOnly(NONE);
    }

    @Test
    void noisyGroupsTakeTurnsOnceTheyAreLevel() {
        send(1, 100);
        send(2, 100);

        assertThat(groups(choose(6, 84, Map.of(1L, 43L, 2L, 41L)))).containsExactly(2L, 2L, 2L, 2L, 1L, 1L);
    }

    @Test
    void undeliverableMessagesOfANoisyGroupAreReturnedForRemoval() {
        send(NOISY, 100);
        send(QUIET, 1);
        InFlightCounts counts = new InFlightCounts(50, Map.of(NOISY, 50L));

        List<LockedDelivery> rows =
                new FairOrder(counts, row -> row.key().id() > 0, groups -> search(groups, 1)).choose(head(1), 1);

        assertThat(rows).containsExactly(visible.get(0), visible.get(100));
    }

    @Test
    void aClaimGetsTheSameMessagesAsSingleReceivesThatSeeTheWholeQueue() {
        Random random = new Random(33);
        for (int round = 0; round < 100; round++) {
            visible.clear();
            for (int run = random.nextInt(12); run >= 0; run--) {
                send(random.nextInt(5), random.nextInt(60));
            }
            Map<Long, Long> inFlight = new HashMap<>();
            long total = random.nextInt(200);
            for (long group = 1; group < 5; group++) {
                inFlight.put(group, 10L * random.nextInt(6));
                total += inFlight.get(group);
            }
            int wanted = 1 + random.nextInt(100);

            assertThat(choose(wanted, total, inFlight))
                    .containsExactlyInAnyOrderElementsOf(oneByOne(wanted, new InFlightCounts(total, inFlight)));
        }
    }

    private List<LockedDelivery> oneByOne(int wanted, InFlightCounts counts) {
        List<LockedDelivery> left = new ArrayList<>(visible);
        List<LockedDelivery> received = new ArrayList<>();
        while (received.size() < wanted && !left.isEmpty()) {
            List<Long> noisy = counts.noisy();
            LockedDelivery next = left.get(0);
            for (LockedDelivery row : left) {
                if (noisy.indexOf(row.messageGroupHash()) < noisy.indexOf(next.messageGroupHash())) {
                    next = row;
                }
            }
            left.remove(next);
            received.add(next);
            counts.add(next.messageGroupHash());
        }
        return received;
    }

    private void send(long group, int messages) {
        int bucket = group == NONE ? Buckets.DEFAULT : Buckets.GROUPED;
        for (int i = 0; i < messages; i++) {
            visible.add(new LockedDelivery(
                    new DeliveryKey(1, 1, bucket, 0, visible.size(), 0), 0, 0, 0, group, 0, Attempts.NONE, false));
        }
    }

    private List<LockedDelivery> choose(int wanted, long total, Map<Long, Long> inFlight) {
        return new FairOrder(new InFlightCounts(total, inFlight), row -> true, groups -> search(groups, wanted))
                .choose(head(wanted), wanted);
    }

    private List<LockedDelivery> head(int wanted) {
        return Stream.concat(
                        oldest(LockedDelivery::hasMessageGroup, wanted), oldest(row -> !row.hasMessageGroup(), wanted))
                .toList();
    }

    private List<LockedDelivery> search(List<HashRange> groups, int wanted) {
        searches++;
        Predicate<LockedDelivery> inRange = row -> groups.stream()
                .anyMatch(range -> range.low() <= row.messageGroupHash() && row.messageGroupHash() <= range.high());
        return oldest(inRange, wanted).toList();
    }

    private Stream<LockedDelivery> oldest(Predicate<LockedDelivery> condition, int wanted) {
        return visible.stream().filter(condition).limit(wanted);
    }

    private static List<Long> groups(List<LockedDelivery> rows) {
        return rows.stream().map(LockedDelivery::messageGroupHash).toList();
    }
}
