package dev.polyqueue.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.transaction.support.TransactionOperations;

class TaskRunnerTest {

    private final List<Throwable> reported = new ArrayList<>();
    private final ClockRegistry clocks = mock(ClockRegistry.class);
    private final TaskScheduler scheduler = mock(TaskScheduler.class);
    private ClockGuard clockGuard = _ -> {};

    /** A kind of task with one task, which is active unless a test says otherwise. */
    private static final class OneTask implements TaskHandler<OneTask>, Task {

        private final String id;
        private final @Nullable RuntimeException failure;
        private boolean lockedByAnotherServer;
        private int steps;
        private @Nullable Integer perSecond;
        private long allowance;
        private long now;
        private Supplier<List<String>> activeIds;

        OneTask(String id, @Nullable RuntimeException failure) {
            this.id = id;
            this.failure = failure;
            this.activeIds = () -> List.of(id);
        }

        @Override
        public List<String> findActiveIds() {
            return activeIds.get();
        }

        @Override
        public List<TaskProgress> findRateLimited(String account) {
            return List.of(new TaskProgress(id, steps));
        }

        @Override
        public Optional<OneTask> tryLock(String taskId) {
            return lockedByAnotherServer ? Optional.empty() : Optional.of(this);
        }

        @Override
        public boolean step(OneTask task, long allowance, long now, StepContext context) {
            steps++;
            this.allowance = allowance;
            this.now = now;
            if (failure != null) {
                throw failure;
            }
            return true;
        }

        @Override
        public String account() {
            return "account";
        }

        @Override
        public @Nullable Integer perSecond() {
            return perSecond;
        }

        @Override
        public long doneMessages() {
            return steps;
        }

        @Override
        public Optional<TaskEndedEvent> outcome() {
            return Optional.empty();
        }
    }

    @Test
    void aStepReadsTheClockAfterFollowingAnotherServersReset() {
        when(clocks.now("account")).thenReturn(9_000L);
        clockGuard = accounts -> when(clocks.now("account")).thenReturn(accounts.test("account") ? 1_000L : 9_000L);
        OneTask task = new OneTask("task", null);

        runner(task).runRound();

        assertThat(task.now).isEqualTo(1_000);
    }

    @Test
    void aFailingTaskIsReportedAndHoldsUpNoOther() {
        RuntimeException failure = new IllegalStateException("broken");
        OneTask healthy = new OneTask("healthy", null);

        assertThat(runner(new OneTask("failing", failure), healthy).runRound()).isOne();

        assertThat(healthy.steps).isOne();
        assertThat(reported).containsExactly(failure);
    }

    @Test
    void aTaskWithoutMemoryOrWithAnOutdatedQueueIsTriedAgainInTheNextRound() {
        OneTask overloaded = new OneTask("overloaded", new OverloadedException());
        OneTask outdated = new OneTask("outdated", new QueueChangedException());
        TaskRunner runner = runner(overloaded, outdated);

        assertThat(runner.runRound() + runner.runRound()).isZero();

        assertThat(List.of(overloaded.steps, outdated.steps)).containsOnly(2);
        assertThat(reported).isEmpty();
    }

    @Test
    void aTaskThatAnotherServerHasLockedIsSkipped() {
        OneTask task = new OneTask("locked", null);
        task.lockedByAnotherServer = true;

        assertThat(runner(task).runRound()).isZero();

        assertThat(task.steps).isZero();
    }

    @Test
    void anAdvanceCountsForATaskThatStartsDuringARound() {
        OneTask task = new OneTask("late", null);
        task.perSecond = 1;
        TaskRunner runner = runner(task);
        task.activeIds = () -> {
            runner.beforeAdvance("account", 60_000);
            when(clocks.now("account")).thenReturn(60_000L);
            return List.of();
        };
        runner.runRound();

        task.activeIds = () -> List.of("late");
        runner.runRound();

        assertThat(task.allowance).isEqualTo(61);
    }

    @Test
    void aStepRunsAtTheTimeThatItsAllowanceIsFor() {
        OneTask task = new OneTask("paced", null);
        task.perSecond = 1;
        TaskRunner runner = runner(task);
        when(clocks.now("account")).thenReturn(0L, 1_000L, 2_000L);
        runner.beforeAdvance("account", 2_000);

        runner.runRound();

        assertThat(List.of(task.now, task.allowance)).containsExactly(1_000L, 2L);
    }

    @Test
    void aWakeUpLooksForTasksUnlessAnotherThreadIsRunningThem() {
        when(scheduler.schedule(any(), any(Instant.class))).then(call -> {
            Thread.ofVirtual().start(call.getArgument(0)).join();
            return null;
        });
        OneTask task = new OneTask("started", null);
        TaskRunner runner = runner(task);
        AtomicInteger rounds = new AtomicInteger();
        task.activeIds = () -> {
            if (rounds.incrementAndGet() == 1) {
                runner.wake();
            }
            return List.of();
        };

        runner.wake();
        assertThat(rounds).hasValue(1);
        runner.wake();
        assertThat(rounds).hasValue(2);
    }

    private TaskRunner runner(TaskHandler<?>... handlers) {
        Duration timeout = Duration.ofMinutes(1);
        TransactionRunner transactions = new TransactionRunner(
                TransactionOperations.withoutTransaction(), new DatabaseTimeouts(timeout, timeout, timeout));
        return new TaskRunner(
                List.of(handlers),
                transactions,
                mock(QueueCache.class),
                mock(ReceiverRegistry.class),
                clocks,
                accounts -> clockGuard.hold(accounts),
                reported::add,
                event -> {},
                scheduler);
    }
}
