package dev.polyqueue.engine.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.DeliveryAttempt.Evidence;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Attempt {@code n} begins at second {@code 10 n}, with a visibility timeout of two seconds. */
class AttemptsTest {

    private static final int MOVE = -1;
    private static final long LATER = 100_000_000;

    @Test
    void theStoredFormatNeverChanges() {
        byte[] stored = HexFormat.of()
                .parseHex("0021ffffffff" + "0000000000000009" + "0000000000000009" + "06" + "0000000000000009" + "0000"
                        + "003300000001" + "0000000000000005" + "0000000000000003" + "02" + "0000000000000002" + "016b"
                        + "02" + "0000000000000007" + "0000000000000005" + "65");
        DeliveryAttempt attempt = new DeliveryAttempt(1, 2, "k", 5, End.TIMEOUT_CHANGED, 3, new Late(true, 7, 5), "e");

        assertThat(Attempts.stored(stored).beforeLatestMove()).containsExactly(attempt);
        assertThat(Attempts.NONE.plus(attempt).deadLettered(9).packed()).isEqualTo(stored);
        assertThat(End.values())
                .startsWith(
                        End.NONE,
                        End.RELEASED,
                        End.TIMEOUT_CHANGED,
                        End.UNDELIVERED,
                        End.RELEASED_IN_CONSOLE,
                        End.PUSH_FAILED);
    }

    @Test
    void endlessRetriesKeepTheFirstAndTheLatestFour() {
        assertThat(numbers(received(Attempts.NONE, 1, 5))).containsExactly(1, 2, 3, 4, 5);
        assertThat(numbers(received(Attempts.NONE, 1, 1_000))).containsExactly(1, 997, 998, 999, 1_000);
    }

    @Test
    void theCauseOutlastsRetriesAndTheDeadLetterQueuesConsumers() {
        Attempts failed =
                received(Attempts.NONE, 1, 3).withError(receipt(3), false, "no").orElseThrow();

        Attempts dead = received(received(failed, 4, 20).deadLettered(205_000), 21, 50);

        assertThat(numbers(dead)).containsExactly(1, 3, 17, 18, 19, 20, MOVE, 47, 48, 49, 50);
        assertThat(Attempts.mostTelling(dead.beforeLatestMove()).orElseThrow().error())
                .isEqualTo("no");
    }

    @Test
    void aChainOfDeadLetterQueuesKeepsTheLastTwoStays() {
        Attempts attempts = Attempts.NONE;
        for (int number = 1; number < 100; number += 2) {
            attempts = received(attempts, number, number + 1).deadLettered(number * 10_000L + 15_000);
        }

        assertThat(numbers(attempts)).containsExactly(1, MOVE, 99, 100, MOVE);
        assertThat(attempts.latest()).isEmpty();
    }

    @Test
    void longTextsAreCutBetweenCharacters() {
        DeliveryAttempt stored = Attempts.NONE
                .plus(DeliveryAttempt.failedPush(1, 1, "😀".repeat(1_000), "é".repeat(100_000)))
                .latest()
                .orElseThrow();

        assertThat(stored.consumer()).isEqualTo("😀".repeat(31) + "…");
        assertThat(stored.error()).isEqualTo("é".repeat(126) + "…");
    }

    @Test
    void aLateDeleteReplacesALateExtensionAndEachIsRecordedOnce() {
        Attempts one = received(Attempts.NONE, 1, 1);
        assertThat(one.withLate(receipt(1), false, true, 11_999)).isEmpty();

        Attempts extended = one.withLate(receipt(1), false, false, 12_000).orElseThrow();
        Attempts deleted = extended.withLate(receipt(1), false, true, 13_000).orElseThrow();

        assertThat(extended.latest().orElseThrow().evidence()).isEqualTo(Evidence.LATE_EXTENSION);
        assertThat(extended.withLate(receipt(1), false, false, LATER)).isEmpty();
        assertThat(deleted.latest().orElseThrow().late()).isEqualTo(new Late(true, 13_000, 12_000));
        assertThat(deleted.withLate(receipt(1), false, true, LATER)).isEmpty();
        assertThat(deleted.withLate(receipt(1), false, false, LATER)).isEmpty();
    }

    @Test
    void aLateDeleteBringsBackAnAttemptThatWasDropped() {
        Attempts dead = received(Attempts.NONE, 1, 20).deadLettered(205_000);

        Attempts late = dead.withLate(receipt(7), true, true, LATER).orElseThrow();

        assertThat(numbers(late)).containsExactly(1, 7, 17, 18, 19, 20, MOVE);
        assertThat(late.entries().get(1).late()).isEqualTo(new Late(true, LATER, DeliveryAttempt.UNKNOWN));
    }

    @Test
    void aRepeatedLateDeleteDoesNotCountAfterItsAttemptWasDropped() {
        Attempts dead = received(Attempts.NONE, 1, 20).deadLettered(205_000);
        Attempts first = dead.withLate(receipt(7), true, true, LATER).orElseThrow();

        Attempts second = first.withLate(receipt(9), true, true, LATER).orElseThrow();

        assertThat(numbers(second)).containsExactly(1, 9, 17, 18, 19, 20, MOVE);
        assertThat(second.withLate(receipt(7), true, true, LATER)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNDELIVERED", "RELEASED_IN_CONSOLE", "RELEASED"})
    void deletingADeadLetterIsLateUnlessItsConsumerHasReleasedIt(End end) {
        Attempts visible = Attempts.NONE.plus(new DeliveryAttempt(1, 10_000, "key", 10_000, end, 0, null, null));
        Attempts dead = visible.deadLettered(11_000);

        assertThat(dead.withLate(receipt(1), true, true, LATER).isPresent()).isEqualTo(end != End.RELEASED);
        assertThat(dead.withLate(receipt(1), true, false, LATER)).isEmpty();
        assertThat(visible.withLate(receipt(1), false, true, LATER)).isEmpty();
    }

    @Test
    void aReceiptFromBeforeARedriveOrATakeBackChangesNothing() {
        Attempts attempts = received(Attempts.NONE, 1, 20);

        for (int number : List.of(1, 7, 20)) {
            assertThat(attempts.withLate(receipt(number, 5_000), false, true, LATER))
                    .isEmpty();
        }
        assertThat(attempts.withError(receipt(21), false, "no")).isEmpty();
        assertThat(Attempts.NONE.withLate(receipt(1), false, true, LATER)).isEmpty();
    }

    @Test
    void anAttemptIsFoundAlthoughAnEarlierOneHasALaterTime() {
        Attempts clockAhead = Attempts.NONE.plus(DeliveryAttempt.received(1, LATER, "key", LATER));

        assertThat(received(clockAhead, 2, 2).withError(receipt(2), false, "no"))
                .isPresent();
    }

    @Test
    void attemptsWithTheSameNumberInTwoQueuesAreToldApart() {
        Attempts attempts = received(received(Attempts.NONE, 1, 1).deadLettered(10_000), 1, 1);

        assertThat(attempts.withError(receipt(1), true, "no").orElseThrow().entries())
                .extracting(DeliveryAttempt::error)
                .containsExactly("no", null, null);
        assertThat(attempts.withError(receipt(1), false, "no").orElseThrow().entries())
                .extracting(DeliveryAttempt::error)
                .containsExactly(null, null, "no");
    }

    private static Attempts received(Attempts before, int from, int to) {
        Attempts attempts = before;
        for (int number = from; number <= to; number++) {
            Receipt receipt = receipt(number);
            attempts =
                    attempts.plus(DeliveryAttempt.received(number, receipt.receivedAt(), "key", receipt.visibleAt()));
        }
        return attempts;
    }

    private static Receipt receipt(int number) {
        return receipt(number, number * 10_000L);
    }

    private static Receipt receipt(int number, long receivedAt) {
        return new Receipt(1, 1, 0, receivedAt + 2_000, 1, number, receivedAt, 0, null);
    }

    private static List<Integer> numbers(Attempts attempts) {
        return attempts.entries().stream().map(DeliveryAttempt::number).toList();
    }
}
