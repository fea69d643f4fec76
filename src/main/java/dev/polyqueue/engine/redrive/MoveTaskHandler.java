package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.task.DestinationResolver;
import dev.polyqueue.engine.task.StepContext;
import dev.polyqueue.engine.task.TaskHandler;
import dev.polyqueue.engine.task.TaskProgress;
import dev.polyqueue.engine.transaction.CommitOrder;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Runs the steps of move tasks. */
@Component
class MoveTaskHandler implements TaskHandler<MoveTaskEntity> {

    private static final int MAX_PER_STEP = 200;

    private final MoveTaskRepository tasks;
    private final MovableMessageRepository messages;
    private final MessageTransfer transfer;
    private final QueueCache queues;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    MoveTaskHandler(
            MoveTaskRepository tasks,
            MovableMessageRepository messages,
            MessageTransfer transfer,
            QueueCache queues,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.tasks = tasks;
        this.messages = messages;
        this.transfer = transfer;
        this.queues = queues;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    @Override
    public List<String> findActiveIds() {
        return tasks.findActiveIds();
    }

    @Override
    public List<TaskProgress> findRateLimited(String account) {
        return tasks.findRateLimited(account);
    }

    @Override
    public Optional<MoveTaskEntity> tryLock(String id) {
        return tasks.findUnlessLockedByIdAndStatusIn(id, MoveTaskRepository.ACTIVE);
    }

    @Override
    public boolean step(MoveTaskEntity entity, long allowance, long now, StepContext context) {
        MoveTask task = entity.toMoveTask();
        if (task.status() == Status.CANCELLING) {
            entity.end(Status.CANCELLED, null);
            return false;
        }
        Queue source = queues.find(task.source())
                .filter(queue -> queue.id() == task.queueId())
                .orElse(null);
        if (source == null) {
            entity.end(Status.FAILED, Failure.SOURCE_MISSING);
            return false;
        }
        if (allowance == 0) {
            return false;
        }
        DestinationResolver destinations = context.destinations(source, task.destination());
        if (task.destination() != null && destinations.find(null).isEmpty()) {
            entity.end(Status.FAILED, Failure.DESTINATION_MISSING);
            return false;
        }
        MoveStep step = new MessageMover(messages, transfer, entity, source, destinations, now)
                .move((int) Math.min(MAX_PER_STEP, allowance));
        if (!step.moved().isEmpty()) {
            commitOrder.afterCommit(() -> observer.moved(source, step.moved()));
            destinations.found().forEach(queue -> context.wakeAfterCommit(queue, queue.primary(), now));
        }
        if (step.last()) {
            entity.end(step.failure() == null ? Status.COMPLETED : Status.FAILED, step.failure());
        }
        return !step.last();
    }
}
