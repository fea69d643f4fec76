package dev.polyqueue.admin.testtools.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ConditionWaiterTest {

    @Test
    void theNumberOfWaitingChecksIsLimited() {
        History history = new History(1 << 20);
        AtomicBoolean met = new AtomicBoolean();
        try (WorkerPool pool = WorkerPool.threadPerCall("checks", 5)) {
            ConditionWaiter waiter = new ConditionWaiter(history, pool);
            List<String> accounts = List.of("a", "b", "c", "d");
            List<CompletableFuture<Boolean>> waiting = accounts.stream()
                    .map(account -> pool.submit(
                            () -> waiter.until(Set.of(account), Patience.TIMEOUT.multipliedBy(2), met::get)))
                    .toList();
            await().until(() -> accounts.stream().allMatch(history::hasListeners));

            assertThatThrownBy(() -> waiter.until(Set.of("e"), Duration.ZERO, () -> true))
                    .hasMessageContaining(
                            "4 checks are already waiting, which is the limit. Run fewer tests in parallel");
            assertThat(pool.submit(() -> "a reset")).succeedsWithin(Patience.TIMEOUT);

            met.set(true);
            waiting.forEach(
                    wait -> assertThat(wait).succeedsWithin(Patience.TIMEOUT).isEqualTo(true));
            assertThat(accounts).noneMatch(history::hasListeners);
            assertThat(waiter.until(Set.of("e"), Duration.ZERO, () -> true)).isTrue();
        }
    }
}
