package dev.polyqueue.admin.testtools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.journal.RequestView.Outcome;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequestLogTest {

    private static final int MAX_BYTES = 100_000;

    private final RequestLog log = new RequestLog(MAX_BYTES);
    private long number;

    @Test
    void longTextsEvictOtherRequestsAndTheLossIsRecorded() {
        add("a", "orders", false);
        for (int i = 0; i < 1_000; i++) {
            add("b", "%256d".formatted(i), i % 2 == 0);
        }

        assertThat(log.after(Map.of("a", 0L, "b", 0L)))
                .hasSizeBetween(1, MAX_BYTES / 512)
                .last()
                .extracting(RequestView::number)
                .isEqualTo(number);
        assertThat(log.usages(Set.of("a")).map(usage -> usage.droppedUntil)).containsExactly(1L);
    }

    @Test
    void emptyReceivesOnSeveralQueuesEvictNothing() {
        add("a", "orders", false);
        for (int i = 0; i < 10_000; i++) {
            add("a", "queue " + i % 2, true);
        }

        assertThat(log.after(Map.of("a", 0L, "b", 0L)))
                .extracting(RequestView::count)
                .containsExactly(1L, 5_000L, 5_000L);
        assertThat(log.after(Map.of("a", number - 20)))
                .extracting(RequestView::count)
                .containsExactly(10L, 10L);
    }

    @Test
    void anotherRequestForTheQueueOrAResetEndsARunOfEmptyReceives() {
        add("a", "orders", true);
        add("a", "orders", false);
        add("a", "orders", true);
        log.mark(Set.of("a"), number);
        add("a", "orders", true);

        assertThat(log.after(Map.of("a", 0L, "b", 0L))).hasSize(4);
    }

    @Test
    void excessAccountsAreForgottenWithoutEvictingAnyMark() {
        log.mark(Set.of("0"), 7);
        for (int i = 0; i <= RequestLog.MAX_ACCOUNTS; i++) {
            add(String.valueOf(i), "orders", true);
        }

        assertThat(log.usages(Set.of("0"))).isEmpty();
        assertThat(log.usages(Set.of("1"))).hasSize(1);
        assertThat(log.mark("0")).isEqualTo(7);
    }

    private void add(String account, String queue, boolean isEmptyReceive) {
        number++;
        log.use(account, isEmptyReceive);
        log.add(
                new RequestView(
                        number,
                        number,
                        Instant.EPOCH,
                        account,
                        "us-east-1",
                        "SQS",
                        "ReceiveMessage",
                        queue,
                        queue,
                        null,
                        false,
                        null,
                        "",
                        200,
                        Outcome.SUCCEEDED,
                        null,
                        null,
                        null,
                        null,
                        null,
                        1,
                        0),
                account,
                isEmptyReceive);
    }
}
