package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.Destinations;
import dev.polyqueue.engine.redrive.MoveRate;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.Transactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.data.domain.Limit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes, releases and redrives messages that somebody has selected, at once or in the background. Leaves alone what was received,
 * released, deleted or moved since.
 */
@Service
public class BulkTaskService {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_TRIES = 50;
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final BulkTaskRepository repository;
    private final SelectedMessageRepository selected;
    private final BulkActions actions;
    private final Transactions transactions;
    private final QueueCache queues;
    private final Receivers receivers;
    private final Clocks clocks;
    private final MoveRate rate = new MoveRate(System::nanoTime);

    BulkTaskService(
            BulkTaskRepository repository,
            SelectedMessageRepository selected,
            BulkActions actions,
            Transactions transactions,
            QueueCache queues,
            Receivers receivers,
            Clocks clocks) {
        this.repository = repository;
        this.selected = selected;
        this.actions = actions;
        this.transactions = transactions;
        this.queues = queues;
        this.receivers = receivers;
        this.clocks = clocks;
    }

    /** Changes a few messages at once. */
    public BulkResult apply(
            Queue queue, ConsumerGroup consumerGroup, BulkAction action, List<MessagePosition> messages) {
        Selection selection = new Selection(queue, consumerGroup, action);
        BulkResult result = BulkResult.NOTHING;
        int tries = 0;
        while (result.total() < messages.size()) {
            List<MessagePosition> next = messages.subList((int) result.total(), messages.size());
            Optional<BulkStep> step = run(
                    selection, (destinations, now) -> Optional.of(actions.apply(selection, next, destinations, now)));
            if (step.isPresent()) {
                result = result.plus(step.get().result());
            } else if (++tries == MAX_TRIES) {
                throw new StoreUnavailableException(new IllegalStateException("other servers keep changing the queues"));
            }
        }
        return result;
    }

    /** Runs a step in a transaction, and wakes the receivers. Empty if it must be tried again. */
    private Optional<BulkStep> run(Selection selection, BiFunction<Destinations, Long, Optional<BulkStep>> change) {
        Queue queue = selection.queue();
        Destinations destinations = new Destinations(queues, queue, null);
        long now = clocks.now(queue.account());
        Optional<BulkStep> step;
        try {
            step = transactions.call(() -> change.apply(destinations, now));
        } catch (QueueChangedException byAnotherServer) {
            queues.invalidate(queue);
            destinations.found().forEach(queues::invalidate);
            return Optional.empty();
        }
        step.filter(done -> !done.done().isEmpty()).ifPresent(done -> {
            receivers.wake(selection.consumerGroup().id(), now);
            if (selection.consumerGroup().deadLettersOf() != null) {
                queue.consumerGroup(selection.consumerGroup().deadLettersOf())
                        .ifPresent(consumerGroup -> receivers.wake(consumerGroup.id(), now));
            }
            destinations
                    .found()
                    .forEach(target -> receivers.wake(target.primary().id(), now));
        });
        return step;
    }

    /**
     * Creates a task whose messages are selected next.
     *
     * @param perSecond maximum number of messages per second, or null for no limit
     * @throws QueueNotFoundException if the queue was deleted meanwhile
     */
    @Transactional
    public BulkTask create(Queue queue, ConsumerGroup consumerGroup, BulkAction action, @Nullable Integer perSecond) {
        try {
            return repository
                    .saveAndFlush(new BulkTaskEntity(new Selection(queue, consumerGroup, action), perSecond, now()))
                    .toBulkTask();
        } catch (DataIntegrityViolationException deleted) {
            throw new QueueNotFoundException();
        }
    }

    /** Adds messages to a task; false if it was cancelled. */
    @Transactional
    public boolean select(BulkTask task, List<MessagePosition> messages) {
        return change(task.id(), Set.of(Status.SELECTING), entity -> {
            long before = entity.select(messages.size(), now());
            if (!messages.isEmpty()) {
                selected.add(task.id(), before, messages);
            }
        });
    }

    /** Reports that all messages are selected. */
    @Transactional
    public void selected(BulkTask task) {
        change(task.id(), Set.of(Status.SELECTING), entity -> entity.enter(Status.SELECTED, now()));
    }

    /** Reports that no more messages can be selected. Nothing is done with the others. */
    @Transactional
    public void fail(BulkTask task) {
        change(task.id(), Set.of(Status.SELECTING), entity -> entity.enter(Status.FAILED, now()));
    }

    /**
     * Starts a task; false if its messages are not selected yet, or it was started or cancelled before.
     *
     * @param perSecond maximum number of messages per second, or null for what the task was created with
     */
    @Transactional
    public boolean start(String id, @Nullable Integer perSecond) {
        return change(id, Set.of(Status.SELECTED), entity -> entity.start(perSecond, now()));
    }

    /** Ends a task. What was done remains done. */
    @Transactional
    public void cancel(String id) {
        change(
                id,
                Set.of(Status.SELECTING, Status.SELECTED, Status.RUNNING),
                entity -> entity.enter(Status.CANCELLED, now()));
    }

    /** Changes a task if it is in one of the given states; returns whether it was. */
    private boolean change(String id, Set<Status> from, Consumer<BulkTaskEntity> change) {
        Optional<BulkTaskEntity> task = repository.findForUpdateByIdAndStatusIn(id, from);
        task.ifPresent(change);
        return task.isPresent();
    }

    @Transactional(readOnly = true)
    public Optional<BulkTask> find(String id) {
        return repository.findById(id).map(BulkTaskEntity::toBulkTask);
    }

    /** The tasks of a queue, the newest first. */
    @Transactional(readOnly = true)
    public List<BulkTask> latest(Queue queue, int limit) {
        return toTasks(repository.findByQueueIdOrderByCreatedAtDescIdAsc(queue.id(), Limit.of(limit)));
    }

    @Scheduled(fixedDelay = 500, initialDelay = 500)
    void runTasks() {
        Pacing.repeat(this::step, 0);
    }

    /** Runs one step of every running task, each in a transaction, and returns how much was done. */
    public int step() {
        List<BulkTask> running =
                transactions.call(() -> toTasks(repository.findByStatusOrderByCreatedAtAscIdAsc(Status.RUNNING)));
        rate.keep(running.stream().map(BulkTask::id).toList());
        return running.stream().mapToInt(this::step).sum();
    }

    private int step(BulkTask task) {
        Optional<Queue> queue = queues.find(task.queue());
        Optional<ConsumerGroup> consumerGroup = queue.flatMap(found -> found.consumerGroup(task.group()));
        if (consumerGroup.isEmpty()) {
            transactions.call(
                    () -> change(task.id(), Set.of(Status.RUNNING), entity -> entity.enter(Status.FAILED, now())));
            return 0;
        }
        long allowed = rate.allowance(
                task.id(),
                task.result().done(),
                task.perSecond(),
                clocks.now(task.queue().account()));
        if (allowed == 0) {
            return 0;
        }
        Selection selection = new Selection(queue.orElseThrow(), consumerGroup.get(), task.action());
        try {
            return run(
                            selection,
                            (destinations, now) ->
                                    next(task, selection, (int) Math.min(MAX_PER_STEP, allowed), destinations, now))
                    .map(step -> (int) step.result().total())
                    .orElse(0);
        } catch (OverloadedException noMemory) {
            return 0; // a later step tries again
        }
    }

    /** Empty if another server is working on the task, or it has progressed since it was read. */
    private Optional<BulkStep> next(
            BulkTask task, Selection selection, int limit, Destinations destinations, long now) {
        long passed = task.result().total();
        return repository
                .findUnlessLockedByIdAndStatus(task.id(), Status.RUNNING)
                .filter(entity -> entity.toBulkTask().result().total() == passed)
                .map(entity -> {
                    BulkStep step =
                            actions.apply(selection, selected.next(task.id(), passed, limit), destinations, now);
                    entity.advance(step.result(), now());
                    return step;
                });
    }

    /** Forgets old tasks, and fails those whose selection was interrupted. Returns how many it has forgotten. */
    @Scheduled(fixedDelay = 30_000, initialDelay = 30_000)
    @Transactional
    public int clean() {
        repository.failInterrupted(now().minus(MAX_PAUSE));
        selected.forgetEnded();
        return repository.deleteUnlessRunning(now().minus(KEPT));
    }

    private Instant now() {
        return Instant.ofEpochMilli(clocks.service().now());
    }

    private static List<BulkTask> toTasks(List<BulkTaskEntity> entities) {
        return entities.stream().map(BulkTaskEntity::toBulkTask).toList();
    }
}
