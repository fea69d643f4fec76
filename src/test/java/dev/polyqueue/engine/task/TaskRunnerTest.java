package dev.polyqueue.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionOperations;

class TaskRunnerTest {

    private final List<Throwable> reported = new ArrayList<>();

    /** A kind of task with one task, which is always active. */
    private static final class OneTask implements TaskHandler<OneTask>, Task {

        private final String id;
        private final @Nullable RuntimeException failure;
        private boolean lockedByAnotherServer;
        private int steps;

        OneTask(String id, @Nullable RuntimeException failure) {
            this.id = id;
            this.failure = failure;
        }

        @Override
        public List<String> findActiveIds() {
            return List.of(id);
        }

        @Override
        public Optional<OneTask> tryLock(String taskId) {
            return lockedByAnotherServer ? Optional.empty() : Optional.of(this);
        }

        @Override
        public boolean step(OneTask task, long allowance, long now, StepContext context) {
            steps++;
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
            return null;
        }

        @Override
        public long changedMessages() {
            return steps;
        }

        @Override
        public Optional<TaskEndedEvent> outcome() {
            return Optional.empty();
        }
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

    private TaskRunner runner(TaskHandler<?>... handlers) {
        Duration timeout = Duration.ofMinutes(1);
        TransactionRunner transactions = new TransactionRunner(
                TransactionOperations.withoutTransaction(), new DatabaseTimeouts(timeout, timeout, timeout));
        return new TaskRunner(
                List.of(handlers),
                transactions,
                mock(QueueCache.class),
                mock(ReceiverRegistry.class),
                mock(ClockRegistry.class),
                reported::add,
                event -> {});
    }
}
