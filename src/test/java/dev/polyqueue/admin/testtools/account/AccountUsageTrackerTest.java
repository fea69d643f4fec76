package dev.polyqueue.admin.testtools.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AccountUsageTrackerTest {

    private final List<Set<String>> reset = new ArrayList<>();
    private final Deque<Runnable> checks = new ArrayDeque<>();
    private long nanos = -5;
    private final AccountUsageTracker accounts = new AccountUsageTracker(() -> nanos, reset::add, checks::add);

    @Test
    void accountsAreResetAfterAnHourWithoutUse() {
        accounts.used(Set.of("a", "b"));
        pass(59);
        accounts.used(Set.of("b"));
        assertThat(reset).isEmpty();

        pass(1);
        assertThat(reset).containsExactly(Set.of("a"));
        pass(59);
        assertThat(reset).containsExactly(Set.of("a"), Set.of("b"));
        assertThat(checks).isEmpty();
    }

    private void pass(int minutes) {
        for (int i = 0; i < minutes; i++) {
            nanos += TimeUnit.MINUTES.toNanos(1);
            assertThat(checks).hasSize(1);
            checks.remove().run();
        }
    }
}
