package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Slow;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@Slow
class ScrapeQueryTest {

    @Test
    void aQueryThatIsAlwaysLateIsReportedByTheNextScrape() {
        Semaphore results = new Semaphore(0);
        ScrapeQuery<String> query = new ScrapeQuery<>(
                () -> {
                    results.acquireUninterruptibly();
                    return Optional.of("counts");
                },
                Duration.ZERO);
        assertThat(query.get()).isEmpty();

        results.release();

        await().untilAsserted(() -> assertThat(query.get()).contains("counts"));
        results.release();
    }

    @Test
    void aQueryThatHasFailedIsRepeatedOnlyAfterItsMaximumAge() {
        assertThat(queriesForTwoCalls(Duration.ofHours(1))).isEqualTo(1);
        assertThat(queriesForTwoCalls(Duration.ZERO)).isEqualTo(2);
    }

    private static int queriesForTwoCalls(Duration maxAge) {
        AtomicInteger queries = new AtomicInteger();
        ScrapeQuery<String> query = new ScrapeQuery<>(
                () -> {
                    queries.incrementAndGet();
                    return Optional.empty();
                },
                maxAge);
        query.get();
        query.get();
        return queries.get();
    }
}
