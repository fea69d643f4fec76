package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

class DatabaseHealthTest {

    @Test
    void onlyAFewChecksWaitForAStalledDatabase() {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        DatabaseHealth health =
                new DatabaseHealth(() -> stalled, new DatabaseStatus(outage -> {}, null, () -> 0), Duration.ofHours(1));
        List<Thread> checks =
                Stream.generate(() -> new Thread(health::health)).limit(20).toList();
        try {
            checks.forEach(Thread::start);
            await().until(() -> checks.stream().filter(Thread::isAlive).count() == DatabaseHealth.MAX_WAITING);
        } finally {
            stalled.completeExceptionally(new IllegalStateException());
        }

        await().until(() -> checks.stream().noneMatch(Thread::isAlive));
        assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
    }
}
