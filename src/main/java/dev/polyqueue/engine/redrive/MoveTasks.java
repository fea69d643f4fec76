package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.redrive.MoveTaskStore.Step;
import dev.polyqueue.engine.time.Clocks;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The use cases for move tasks. Calls block for one or more database round trips. */
public final class MoveTasks {

    private static final int MAX_PER_STEP = 200;

    private final MoveTaskStore store;
    private final QueueCache queues;
    private final Receivers receivers;
    private final Clocks clocks;
    private final MoveRate rate;

    public MoveTasks(MoveTaskStore store, QueueCache queues, Receivers receivers, Clocks clocks) {
        this.store = store;
        this.queues = queues;
        this.receivers = receivers;
        this.clocks = clocks;
        this.rate = new MoveRate(System::nanoTime);
    }

    /**
     * Starts to move messages; empty if another task is active on the queue.
     *
     * @param destination null to return each message to the queue that it was dead-lettered from
     * @param perSecond maximum number of messages per second, or null to let the service decide
     * @param toMove how many messages are visible now
     */
    public Optional<MoveTask> start(
            Queue source, @Nullable Queue destination, @Nullable Integer perSecond, long toMove) {
        MoveTask task = new MoveTask(
                UUID.randomUUID().toString(),
                source.id(),
                source.key(),
                destination == null ? null : destination.key().name(),
                perSecond,
                Status.RUNNING,
                null,
                clocks.now(source.account()),
                0,
                toMove);
        return store.add(task) ? Optional.of(task) : Optional.empty();
    }

    public Optional<MoveTask> find(String id) {
        return store.find(id);
    }

    /** The tasks of a queue, the newest first. */
    public List<MoveTask> latest(Queue source, int limit) {
        return store.latest(source.id(), limit);
    }

    /** Asks a task to stop. Messages already moved stay moved. Empty if the task is not running. */
    public Optional<MoveTask> cancel(String id) {
        return store.cancel(id);
    }

    /**
     * Runs one step of every active task and returns how much was done. Must be called repeatedly. A task that fails does
     * not hold up the others.
     */
    public int step() {
        int done = 0;
        RuntimeException failure = null;
        List<MoveTask> active = store.active();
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
            store.end(task.id(), Status.CANCELLED, null);
            return 0;
        }
        Optional<Queue> source = queues.find(task.source()).filter(queue -> queue.id() == task.queueId());
        if (source.isEmpty()) {
            store.end(task.id(), Status.FAILED, Failure.SOURCE_MISSING);
            return 0;
        }
        long now = clocks.now(source.get().account());
        int limit = (int) Math.min(MAX_PER_STEP, rate.allowance(task.id(), task.moved(), task.perSecond(), now));
        return limit == 0 ? 0 : move(task, source.get(), limit);
    }

    private int move(MoveTask task, Queue source, int limit) {
        Targets targets = new Targets(queues, source, task.destination());
        if (task.destination() != null && targets.find(null).isEmpty()) {
            store.end(task.id(), Status.FAILED, Failure.DESTINATION_MISSING);
            return 0;
        }
        long now = clocks.now(source.account());
        Optional<Step> done;
        try {
            done = store.move(task, source, targets, limit, now);
        } catch (QueueChanged byAnotherNode) {
            queues.invalidate(source);
            targets.found().forEach(queues::invalidate);
            return 0;
        }
        if (done.isEmpty()) {
            return 0;
        }
        Step step = done.get();
        if (!step.moved().isEmpty()) {
            targets.found().forEach(queue -> receivers.wake(queue.primary().id(), now));
        }
        if (step.last()) {
            store.end(task.id(), step.failure() == null ? Status.COMPLETED : Status.FAILED, step.failure());
            return step.moved().size();
        }
        return Math.max(1, step.moved().size()); // the next step may find more to move
    }
}
