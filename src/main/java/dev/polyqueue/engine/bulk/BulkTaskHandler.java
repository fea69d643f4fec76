package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.task.StepContext;
import dev.polyqueue.engine.task.TaskHandler;
import dev.polyqueue.engine.task.TaskProgress;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Runs the steps of bulk tasks. */
@Component
class BulkTaskHandler implements TaskHandler<BulkTaskEntity> {

    private static final int MAX_PER_STEP = 500;

    private final BulkTaskRepository tasks;
    private final SelectedMessageRepository selected;
    private final BulkActionRunner actionRunner;
    private final QueueCache queues;
    private final ClockRegistry clocks;

    BulkTaskHandler(
            BulkTaskRepository tasks,
            SelectedMessageRepository selected,
            BulkActionRunner actionRunner,
            QueueCache queues,
            ClockRegistry clocks) {
        this.tasks = tasks;
        this.selected = selected;
        this.actionRunner = actionRunner;
        this.queues = queues;
        this.clocks = clocks;
    }

    @Override
    public List<String> findActiveIds() {
        return tasks.findRunningIds();
    }

    @Override
    public List<TaskProgress> findRateLimited(String account) {
        return tasks.findRateLimited(account);
    }

    @Override
    public Optional<BulkTaskEntity> tryLock(String id) {
        return tasks.findUnlessLockedByIdAndStatus(id, Status.RUNNING);
    }

    @Override
    public boolean step(BulkTaskEntity entity, long allowance, long now, StepContext context) {
        BulkTask task = entity.toBulkTask();
        BulkOperation operation = BulkOperation.of(task, queues).orElse(null);
        if (operation == null) {
            entity.enter(Status.FAILED, serviceTime());
            return false;
        }
        if (allowance == 0) {
            return false;
        }
        int limit = (int) Math.min(MAX_PER_STEP, allowance);
        List<MessagePosition> next = selected.next(task.id(), task.action().isOnArchive(), task.remaining(), limit);
        try (ActionMemory memory = actionRunner.newMemory()) {
            BulkResult result =
                    actionRunner.apply(operation, next, now, context, memory).result();
            entity.advance(result, serviceTime());
            return result.total() > 0;
        }
    }

    private Instant serviceTime() {
        return Instant.ofEpochMilli(clocks.service().now());
    }
}
