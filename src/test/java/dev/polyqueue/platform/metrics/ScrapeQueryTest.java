package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Slow;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

@Slow
class ScrapeQueryTest {

    @Test
    void aQueryThatIsAlwaysLateIsReportedByTheNextScrape() {
        Semaphore results = new Semaphore(0);
        ScrapeQuery<String> query = new ScrapeQuery<>(() -> {
            results.acquireUninterruptibly();
            return Optional.of("counts");
        });
        assertThat(query.get()).isEmpty();

        results.release();

        await().untilAsserted(() -> assertThat(query.get()).contains("counts"));
        results.release();
    }
}
