package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.EngineException.StoreUnavailable;
import dev.polyqueue.engine.bulk.BulkStore.Selection;
import dev.polyqueue.engine.bulk.BulkStore.Step;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.MoveRate;
import dev.polyqueue.engine.redrive.Targets;
import dev.polyqueue.engine.time.Clocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes, releases and redrives messages that somebody has selected, at once or in the background. Leaves alone what was received,
 * released, deleted or moved since. Calls block for one or more database round trips.
 */
public final class BulkTasks {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_TRIES = 50;
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final BulkStore store;
    private final QueueCache queues;
    private final Receivers receivers;
    private final Clocks clocks;
    private final MoveRate rate = new MoveRate(System::nanoTime);

    public BulkTasks(BulkStore store, QueueCache queues, Receivers receivers, Clocks clocks) {
        this.store = store;
        this.queues = queues;
        this.receivers = receivers;
        this.clocks = clocks;
    }

    /** Changes a few messages at once. */
    public BulkResult apply(Queue queue, ConsumerGroup group, BulkAction action, List<MessagePosition> messages) {
        Selection selection = new Selection(queue, group, action);
        BulkResult result = BulkResult.NOTHING;
        int tries = 0;
        while (result.total() < messages.size()) {
            List<MessagePosition> next = messages.subList((int) result.total(), messages.size());
            Targets targets = new Targets(queues, queue, null);
            long now = clocks.now(queue.account());
            Optional<Step> step =
                    run(targets, selection, now, () -> Optional.of(store.apply(selection, next, targets, now)));
            if (step.isPresent()) {
                result = result.plus(step.get().result());
            } else if (++tries == MAX_TRIES) {
                throw new StoreUnavailable(new IllegalStateException("other servers keep changing the queues"));
            }
        }
        return result;
    }

    /** Runs a step, and wakes the receivers. */
    private Optional<Step> run(Targets targets, Selection selection, long now, Supplier<Optional<Step>> change) {
        Queue queue = selection.queue();
        Optional<Step> step;
        try {
            step = change.get();
        } catch (QueueChanged byAnotherNode) {
            queues.invalidate(queue);
            targets.found().forEach(queues::invalidate);
            return Optional.empty();
        }
        step.filter(done -> !done.done().isEmpty()).ifPresent(done -> {
            receivers.wake(selection.group().id(), now);
            if (selection.group().deadLettersOf() != null) {
                queue.group(selection.group().deadLettersOf()).ifPresent(group -> receivers.wake(group.id(), now));
            }
            targets.found().forEach(target -> receivers.wake(target.primary().id(), now));
        });
        return step;
    }

    /**
     * Creates a task whose messages are selected next.
     *
     * @param perSecond maximum number of messages per second, or null for no limit
     */
    public BulkTask create(Queue queue, ConsumerGroup group, BulkAction action, @Nullable Integer perSecond) {
        long now = clocks.service().now();
        BulkTask task = new BulkTask(
                UUID.randomUUID().toString(),
                queue.key(),
                group.name(),
                action,
                perSecond,
                Status.SELECTING,
                now,
                now,
                0,
                BulkResult.NOTHING);
        store.add(task);
        return task;
    }

    /** Adds messages to a task; false if it was cancelled. */
    public boolean select(BulkTask task, List<MessagePosition> messages) {
        return store.select(task.id(), messages);
    }

    /** Reports that all messages are selected. */
    public void selected(BulkTask task) {
        store.change(task.id(), Set.of(Status.SELECTING), Status.SELECTED);
    }

    /** Reports that no more messages can be selected. Nothing is done with the others. */
    public void fail(BulkTask task) {
        store.change(task.id(), Set.of(Status.SELECTING), Status.FAILED);
    }

    /**
     * Starts a task; false if its messages are not selected yet, or it was started or cancelled before.
     *
     * @param perSecond maximum number of messages per second, or null for what the task was created with
     */
    public boolean start(String id, @Nullable Integer perSecond) {
        return store.start(id, perSecond);
    }

    /** Ends a task. What was done remains done. */
    public void cancel(String id) {
        store.change(id, Set.of(Status.SELECTING, Status.SELECTED, Status.RUNNING), Status.CANCELLED);
    }

    public Optional<BulkTask> find(String id) {
        return store.find(id);
    }

    /** The tasks of a queue, the newest first. */
    public List<BulkTask> latest(Queue queue, int limit) {
        return store.latest(queue.id(), limit);
    }

    /** Runs one step of every running task and returns how much was done. Must be called repeatedly. */
    public int step() {
        int done = 0;
        List<BulkTask> running = store.running();
        rate.keep(running.stream().map(BulkTask::id).toList());
        for (BulkTask task : running) {
            done += step(task);
        }
        return done;
    }

    private int step(BulkTask task) {
        Optional<Queue> queue = queues.find(task.queue());
        Optional<ConsumerGroup> group = queue.flatMap(found -> found.group(task.group()));
        if (group.isEmpty()) {
            store.change(task.id(), Set.of(Status.RUNNING), Status.FAILED);
            return 0;
        }
        long now = clocks.now(task.queue().account());
        int limit = (int)
                Math.min(MAX_PER_STEP, rate.allowance(task.id(), task.result().done(), task.perSecond(), now));
        if (limit == 0) {
            return 0;
        }
        Selection selection = new Selection(queue.orElseThrow(), group.get(), task.action());
        Targets targets = new Targets(queues, selection.queue(), null);
        return run(targets, selection, now, () -> store.next(task, selection, limit, targets, now))
                .map(step -> (int) step.result().total())
                .orElse(0);
    }

    /** Forgets old tasks. Must be called from time to time. */
    public int clean() {
        long now = clocks.service().now();
        return store.clean(now - KEPT.toMillis(), now - MAX_PAUSE.toMillis());
    }
}
