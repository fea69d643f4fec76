package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.data.domain.Limit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes, releases, redrives and replays selected messages, at once or as a background task. Skips messages that were
 * received, deleted or moved since their selection.
 */
@Service
public class BulkTaskService {

    private static final int MAX_TRIES = 50;
    private static final int MAX_PER_STEP = 1_000;
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Nobody deletes a selection, so each queue keeps only this many for each user, and as many previews. */
    private static final int MAX_SELECTIONS = 20;

    /** About what a selection stores for each message, besides the name of its message group. */
    private static final int POSITION_BYTES = 40;

    private final BulkTaskRepository repository;
    private final SelectedMessageRepository selected;
    private final BulkActionRunner actionRunner;
    private final ReplayPolicy replays;
    private final TaskRunner runner;
    private final QueueCache queues;
    private final ClockRegistry clocks;
    private final SelectionSpaceService space;

    BulkTaskService(
            BulkTaskRepository repository,
            SelectedMessageRepository selected,
            BulkActionRunner actionRunner,
            ReplayPolicy replays,
            TaskRunner runner,
            QueueCache queues,
            ClockRegistry clocks,
            SelectionSpaceService space) {
        this.repository = repository;
        this.selected = selected;
        this.actionRunner = actionRunner;
        this.replays = replays;
        this.runner = runner;
        this.queues = queues;
        this.clocks = clocks;
        this.space = space;
    }

    /** Changes a few messages at once. Skips the rest if their consumer group is purged or deleted meanwhile. */
    public BulkResult apply(
            Queue queue, ConsumerGroup consumerGroup, BulkAction action, List<MessagePosition> messages) {
        return apply(queue, consumerGroup, action, messages, false);
    }

    /** @param evenIfReceived whether to change messages that were received after they were found, too */
    public BulkResult apply(
            Queue queue,
            ConsumerGroup consumerGroup,
            BulkAction action,
            List<MessagePosition> messages,
            boolean evenIfReceived) {
        try (ActionMemory memory = actionRunner.newMemory()) {
            return applyInSteps(queue, consumerGroup, action, messages, evenIfReceived, memory);
        }
    }

    private BulkResult applyInSteps(
            Queue queue,
            ConsumerGroup consumerGroup,
            BulkAction action,
            List<MessagePosition> messages,
            boolean evenIfReceived,
            ActionMemory memory) {
        Queue current = queue;
        BulkResult result = BulkResult.NOTHING;
        long requestedAt = clocks.service().now();
        int tries = 0;
        while (result.total() < messages.size()) {
            List<MessagePosition> next = firstStep(messages.subList((int) result.total(), messages.size()));
            BulkOperation operation = new BulkOperation(current, consumerGroup, action, requestedAt, evenIfReceived);
            Optional<BulkStep> step = runner.tryStep(
                    context -> actionRunner.apply(operation, next, clocks.now(queue.account()), context, memory));
            if (step.isPresent()) {
                memory.committed(step.get().result());
                result = result.plus(step.get().result());
            } else if (++tries == MAX_TRIES) {
                throw new StoreUnavailableException(
                        new IllegalStateException("other servers keep changing the queues"));
            } else {
                current = queues.find(queue.key())
                        .filter(found -> found.consumerGroup(consumerGroup.id()).isPresent())
                        .orElse(null);
                if (current == null) {
                    return result.plus(new BulkResult(0, messages.size() - result.total(), 0));
                }
            }
        }
        return result;
    }

    /** The messages that one transaction reads or changes. */
    static List<MessagePosition> firstStep(List<MessagePosition> messages) {
        return messages.subList(0, Math.min(messages.size(), MAX_PER_STEP));
    }

    /**
     * Creates a task whose messages are selected next. A preview replaces its owner's oldest one in the queue, if there
     * are too many.
     *
     * @param perSecond maximum number of messages per second, or null for no limit
     * @param forViewer see {@link #select}
     * @throws QueueNotFoundException if the queue was deleted meanwhile
     * @throws ScanAbortedException if there is no room for a viewer's preview
     */
    @Transactional
    public BulkTask create(
            Queue queue,
            ConsumerGroup consumerGroup,
            BulkAction action,
            @Nullable Integer perSecond,
            TaskOrigin origin,
            boolean forViewer) {
        if (forViewer) {
            space.require(action, true, origin.toString().length());
        }
        String owner = origin.previewer();
        // An erasure needs a task for each of any number of consumer groups
        List<String> oldest =
                owner == null || action.erases() ? List.of() : oldest(repository.findPreviewIds(queue.id(), owner));
        if (owner != null && !oldest.isEmpty()) {
            repository.deletePreviews(oldest, owner);
        }
        return save(queue, consumerGroup, action, perSecond, origin);
    }

    private static List<String> oldest(List<String> newestFirst) {
        return newestFirst.stream().skip(MAX_SELECTIONS - 1).toList();
    }

    /** Deletes a user's preview, unless it has been started. */
    @Transactional
    public void discard(String id, String owner) {
        repository.deletePreviews(List.of(id), owner);
    }

    /**
     * Creates a task that only selects, and deletes its owner's oldest one in the queue if there are too many.
     *
     * @param owner identifies the user
     * @param filter describes the search. It is only stored, so it must have no message content
     * @param forViewer see {@link #select}
     * @throws QueueNotFoundException if the queue was deleted meanwhile
     * @throws ScanAbortedException if there is no room for it
     */
    @Transactional
    public BulkTask createSelection(
            Queue queue, ConsumerGroup consumerGroup, String owner, Map<String, String> filter, boolean forViewer) {
        space.require(BulkAction.SELECT, forViewer, filter.toString().length());
        repository.deleteAllByIdInBatch(oldest(repository.findIds(queue.id(), BulkAction.SELECT, owner)));
        return save(queue, consumerGroup, BulkAction.SELECT, null, new TaskOrigin(owner, null, filter, null));
    }

    private BulkTask save(
            Queue queue,
            ConsumerGroup consumerGroup,
            BulkAction action,
            @Nullable Integer perSecond,
            TaskOrigin origin) {
        BulkOperation operation =
                new BulkOperation(queue, consumerGroup, action, clocks.service().now(), false);
        try {
            return repository
                    .saveAndFlush(new BulkTaskEntity(operation, perSecond, origin, now()))
                    .toBulkTask();
        } catch (DataIntegrityViolationException _) {
            throw new QueueNotFoundException();
        }
    }

    /**
     * Adds messages to a task; false if it was cancelled.
     *
     * @param forViewer whether its user may only read, and so gets less disk space
     * @throws ScanAbortedException if there is no room for them
     */
    @Transactional
    public boolean select(BulkTask task, BulkPlan.Step step, boolean forViewer) {
        List<MessagePosition> messages = step.positions();
        if (!messages.isEmpty()) {
            long bytes = messages.stream()
                    .mapToLong(message -> POSITION_BYTES
                            + SelectedMessageRepository.storedText(message).length())
                    .sum();
            space.require(task.action(), forViewer, bytes);
        }
        return change(task.id(), Set.of(Status.SELECTING), entity -> {
            long before = entity.select(messages.size(), step.skipped(), now());
            if (!messages.isEmpty()) {
                selected.add(task.id(), before, messages);
            }
        });
    }

    /** The given IDs, and the origins of those that belong to replays in a consumer group or its dead letters. */
    @Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Set<Long> withQueuedOrigins(Queue queue, ConsumerGroup consumerGroup, Set<Long> ids) {
        return replays.withQueuedOrigins(queue, consumerGroup, ids);
    }

    /** Once all messages are selected, makes one of each archived message and its replays, in the plan too. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void sortByOrigin(BulkTask task, BulkPlan plan) {
        change(task.id(), Set.of(Status.SELECTING), entity -> {
            if (task.action() == BulkAction.REPLAY || plan.hasMarks() || selected.hasReplays(task.id())) {
                SelectedMessageRepository.Sorted sorted = selected.sortByOrigin(task.id());
                BulkResult spared = sorted.left().entrySet().stream()
                        .map(each -> each.getKey().result(each.getValue()))
                        .reduce(BulkResult.NOTHING, BulkResult::plus);
                entity.recount(sorted.taken(), spared, now());
                TransactionRunner.afterCommit(() -> plan.recount(sorted));
            }
        });
    }

    /**
     * Reports that a task can be started.
     *
     * @param preview describes its effect, without message content; null unless it is a preview
     */
    @Transactional
    public void selected(BulkTask task, @Nullable String preview) {
        change(task.id(), Set.of(Status.SELECTING), entity -> entity.finishSelection(preview, now()));
    }

    /** Fails a task whose selection cannot be completed. The selected messages stay unchanged. */
    @Transactional
    public void fail(BulkTask task, @Nullable String reason) {
        change(task.id(), Set.of(Status.SELECTING), entity -> entity.fail(reason, now()));
    }

    /**
     * Starts a task, or continues a stopped replay. False for any other that is not waiting for its start.
     *
     * @param perSecond maximum number of messages per second, or null to keep the task's rate
     */
    @Transactional
    public boolean start(String id, @Nullable Integer perSecond) {
        Optional<BulkTaskEntity> ready = repository
                .findForUpdateByIdAndStatusIn(id, Set.of(Status.SELECTED, Status.CANCELLED))
                .filter(entity -> isReady(entity.toBulkTask()));
        ready.ifPresent(entity -> {
            entity.start(perSecond, now());
            runner.wake();
        });
        return ready.isPresent();
    }

    /** Earlier versions delete the messages of a stopped task. */
    private boolean isReady(BulkTask task) {
        return task.status() == Status.SELECTED || (task.isResumable() && selected.count(task.id()) > 0);
    }

    /** Stops a task. Completed steps are not undone. */
    @Transactional
    public void cancel(String id) {
        change(id, Set.of(Status.SELECTING, Status.SELECTED, Status.RUNNING), entity -> {
            boolean wasRunning = entity.toBulkTask().status() == Status.RUNNING;
            entity.enter(Status.CANCELLED, now());
            if (wasRunning) {
                runner.announceIfEnded(entity);
            }
        });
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

    /** @param isSelection whether the wanted task only selects. The two kinds cannot stand in for each other */
    @Transactional(readOnly = true)
    public Optional<BulkTask> find(Queue queue, String id, boolean isSelection) {
        return find(id).filter(task -> task.queue().equals(queue.key()))
                .filter(task -> (task.action() == BulkAction.SELECT) == isSelection);
    }

    /**
     * Reads the next messages of a task that only selects. Empty at the end, and after the task was deleted.
     *
     * @param passed how many were read before
     */
    @Transactional(readOnly = true)
    public List<MessagePosition> read(BulkTask selection, boolean archived, long passed, int limit) {
        return selected.after(selection.id(), archived, passed, limit);
    }

    /** Those of the given message IDs that a task that only selects has recorded. */
    @Transactional(readOnly = true)
    public Set<Long> held(BulkTask selection, Set<Long> ids) {
        return selected.held(selection.id(), ids);
    }

    /** The tasks of a queue, the newest first, without selections and previews. */
    @Transactional(readOnly = true)
    public List<BulkTask> latest(Queue queue, int limit) {
        return repository
                .findByQueueIdAndActionNotAndOwnerIsNullOrderByCreatedAtDescIdAsc(
                        queue.id(), BulkAction.SELECT, Limit.of(limit))
                .stream()
                .map(BulkTaskEntity::toBulkTask)
                .toList();
    }

    /** Fails the tasks whose selection was interrupted. Deletes those that ended a day ago, and returns how many. */
    @Scheduled(fixedDelay = 30_000, initialDelay = 30_000)
    @Transactional
    public int clean() {
        repository.failInterrupted(now().minus(MAX_PAUSE));
        selected.forgetEnded();
        return repository.deleteIdle(now().minus(KEPT));
    }

    private Instant now() {
        return Instant.ofEpochMilli(clocks.service().now());
    }
}
