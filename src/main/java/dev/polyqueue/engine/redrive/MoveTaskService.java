package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.CommitOrder;
import dev.polyqueue.engine.transaction.Transactions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Starts, cancels and runs the tasks that move messages out of dead-letter queues. Any server can run any step of a task. */
@Service
public class MoveTaskService {

    private static final int MAX_PER_STEP = 200;

    private final MoveTaskRepository repository;
    private final JdbcClient jdbc;
    private final MessageTransfer transfer;
    private final Transactions transactions;
    private final CommitOrder commitOrder;
    private final QueueCache queues;
    private final Receivers receivers;
    private final Clocks clocks;
    private final MessageObserver observer;
    private final MoveRate rate = new MoveRate(System::nanoTime);

    MoveTaskService(
            MoveTaskRepository repository,
            JdbcClient jdbc,
            MessageTransfer transfer,
            Transactions transactions,
            CommitOrder commitOrder,
            QueueCache queues,
            Receivers receivers,
            Clocks clocks,
            MessageObserver observer) {
        this.repository = repository;
        this.jdbc = jdbc;
        this.transfer = transfer;
        this.transactions = transactions;
        this.commitOrder = commitOrder;
        this.queues = queues;
        this.receivers = receivers;
        this.clocks = clocks;
        this.observer = observer;
    }

    /**
     * Starts to move messages; empty if another task is active on the queue.
     *
     * @param destination null to return each message to the queue that it was dead-lettered from
     * @param perSecond maximum number of messages per second, or null to let the service decide
     * @param toMove how many messages are visible now
     */
    @Transactional
    public Optional<MoveTask> start(
            Queue source, @Nullable Queue destination, @Nullable Integer perSecond, long toMove) {
        if (repository.existsByQueueIdAndStatusIn(source.id(), MoveTaskRepository.ACTIVE)) {
            return Optional.empty();
        }
        String name = destination == null ? null : destination.key().name();
        Instant now = Instant.ofEpochMilli(clocks.now(source.account()));
        return Optional.of(repository
                .save(new MoveTaskEntity(source, name, perSecond, toMove, now))
                .toMoveTask());
    }

    @Transactional(readOnly = true)
    public Optional<MoveTask> find(String id) {
        return repository.findById(id).map(MoveTaskEntity::toMoveTask);
    }

    /** The names of the queues that a task without a destination would return the messages of a queue to. */
    @Transactional(readOnly = true)
    public List<String> origins(Queue source) {
        return transfer.origins(source);
    }

    /** The tasks of a queue, the newest first. */
    @Transactional(readOnly = true)
    public List<MoveTask> latest(Queue source, int limit) {
        return toTasks(repository.findByQueueIdOrderByStartedAtDesc(source.id(), Limit.of(limit)));
    }

    /** Asks a task to stop. Messages already moved stay moved. Empty if the task is not running. */
    @Transactional
    public Optional<MoveTask> cancel(String id) {
        return repository.findForUpdateById(id).filter(MoveTaskEntity::cancel).map(MoveTaskEntity::toMoveTask);
    }

    @Scheduled(fixedDelay = 500, initialDelay = 500)
    void runTasks() {
        Pacing.repeat(this::step, 0);
    }

    /** Runs one step of every active task, each in a transaction, and returns how much was done. A task that fails holds up no other. */
    public int step() {
        int done = 0;
        RuntimeException failure = null;
        List<MoveTask> active = transactions.call(() -> toTasks(repository.findActive()));
        rate.keep(active.stream().map(MoveTask::id).toList());
        for (MoveTask task : active) {
            try {
                done += step(task);
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return done;
    }

    private int step(MoveTask task) {
        if (task.status() == Status.CANCELLING) {
            return end(task, Status.CANCELLED, null);
        }
        Queue source = queues.find(task.source())
                .filter(queue -> queue.id() == task.queueId())
                .orElse(null);
        if (source == null) {
            return end(task, Status.FAILED, Failure.SOURCE_MISSING);
        }
        long now = clocks.now(source.account());
        int limit = (int) Math.min(MAX_PER_STEP, rate.allowance(task.id(), task.moved(), task.perSecond(), now));
        if (limit == 0) {
            return 0;
        }
        Destinations destinations = new Destinations(queues, source, task.destination());
        if (task.destination() != null && destinations.find(null).isEmpty()) {
            return end(task, Status.FAILED, Failure.DESTINATION_MISSING);
        }
        try {
            return transactions.call(() -> lock(task)
                    .map(locked -> move(locked, source, destinations, limit, now))
                    .orElse(0));
        } catch (QueueChangedException byAnotherServer) {
            queues.invalidate(source);
            destinations.found().forEach(queues::invalidate);
            return 0;
        } catch (OverloadedException noMemory) {
            return 0; // a later step tries again
        }
    }

    private int move(MoveTaskEntity task, Queue source, Destinations destinations, int limit, long now) {
        MoveStep step = new MessageMover(jdbc, transfer, task, source, destinations, now).move(limit);
        if (!step.moved().isEmpty()) {
            commitOrder.afterCommit(() -> {
                observer.moved(source, step.moved());
                destinations
                        .found()
                        .forEach(queue -> receivers.wake(queue.primary().id(), now));
            });
        }
        if (step.last()) {
            task.end(step.failure() == null ? Status.COMPLETED : Status.FAILED, step.failure());
            return step.moved().size();
        }
        return Math.max(1, step.moved().size()); // the next step may find more to move
    }

    /** Returns 0, for the messages that this has moved. */
    private int end(MoveTask task, Status outcome, @Nullable Failure failure) {
        return transactions.call(() -> {
            lock(task).ifPresent(locked -> locked.end(outcome, failure));
            return 0;
        });
    }

    /** Empty if another server is working on the task, or it has progressed since it was read. */
    private Optional<MoveTaskEntity> lock(MoveTask task) {
        return repository
                .findUnlessLockedByIdAndStatusIn(task.id(), Set.of(task.status()))
                .filter(locked -> locked.toMoveTask().moved() == task.moved());
    }

    private static List<MoveTask> toTasks(List<MoveTaskEntity> entities) {
        return entities.stream().map(MoveTaskEntity::toMoveTask).toList();
    }
}
