package dev.polyqueue.admin.testtools.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.history.History;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WaitsTest {

    @Test
    void onlySoManyChecksWaitAtATime() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        History history = new History(1 << 20);
        Waits waits = new Waits(history, tasks::add);
        for (int i = 0; i < Waits.MAX_WAITS; i++) {
            assertThat(waits.until(Set.of("a" + i), Duration.ZERO, () -> true)).isNotDone();
        }
        assertThat(waits.until(Set.of("b"), Duration.ZERO, () -> true)).isCompletedExceptionally();

        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        assertThat(history.hasListeners("a0")).isFalse();
        assertThat(waits.until(Set.of("b"), Duration.ZERO, () -> true)).isNotDone();
    }
}
