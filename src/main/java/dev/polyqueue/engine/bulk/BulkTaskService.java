package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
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
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Nobody deletes a selection, so each queue keeps only this many for each user. */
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
            List<MessagePosition> next = messages.subList((int) result.total(), messages.size());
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
                    return result.plus(new BulkResult(0, next.size(), 0));
                }
            }
        }
        return result;
    }

    /**
     * Creates a task whose messages are selected next.
     *
     * @param perSecond maximum number of messages per second, or null for no limit
     * @param origin see {@link dev.polyqueue.engine.task.TaskEndedEvent}
     * @throws QueueNotFoundException if the queue was deleted meanwhile
     */
    @Transactional
    public BulkTask create(
            Queue queue, ConsumerGroup consumerGroup, BulkAction action, @Nullable Integer perSecond, String origin) {
        return save(queue, consumerGroup, action, perSecond, origin, Map.of());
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
        repository.deleteAllByIdInBatch(repository.findIds(queue.id(), BulkAction.SELECT, owner).stream()
                .skip(MAX_SELECTIONS - 1)
                .toList());
        return save(queue, consumerGroup, BulkAction.SELECT, null, owner, filter);
    }

    private BulkTask save(
            Queue queue,
            ConsumerGroup consumerGroup,
            BulkAction action,
            @Nullable Integer perSecond,
            String origin,
            Map<String, String> filter) {
        BulkOperation operation =
                new BulkOperation(queue, consumerGroup, action, clocks.service().now(), false);
        try {
            return repository
                    .saveAndFlush(new BulkTaskEntity(operation, perSecond, origin, filter, now()))
                    .toBulkTask();
        } catch (DataIntegrityViolationException _) {
            throw new QueueNotFoundException();
        }
    }

    /**
     * Adds messages to a task; false if it was cancelled.
     *
     * @param skipped the number of further messages, which count as selected and as skipped
     * @param forViewer whether its user may only read, and so gets less disk space
     * @throws ScanAbortedException if there is no room for them
     */
    @Transactional
    public boolean select(BulkTask task, List<MessagePosition> messages, int skipped, boolean forViewer) {
        if (!messages.isEmpty()) {
            long bytes = messages.stream()
                    .mapToLong(message -> POSITION_BYTES
                            + SelectedMessageRepository.storedText(message).length())
                    .sum();
            space.require(task.action(), forViewer, bytes);
        }
        return change(task.id(), Set.of(Status.SELECTING), entity -> {
            long before = entity.select(messages.size(), skipped, now());
            if (!messages.isEmpty()) {
                selected.add(task.id(), before, messages);
            }
        });
    }

    /**
     * Marks the messages that a replay will skip, before they are selected. The replay checks again what can change
     * meanwhile, but the user sees this count first.
     *
     * @param evenIfRemoved whether to replay messages whose latest replay an operator has removed
     */
    @Transactional
    public List<MessagePosition> markLeftOut(BulkTask replay, List<MessagePosition> messages, boolean evenIfRemoved) {
        List<Archived> archived = Archived.all(messages);
        Set<Long> leftOut = BulkOperation.of(replay, queues)
                .map(operation -> replays.leftOut(operation, archived, evenIfRemoved))
                .orElse(Set.of());
        return archived.stream()
                .<MessagePosition>map(message ->
                        leftOut.contains(message.originId()) ? SelectedMessageRepository.leftOut(message) : message)
                .toList();
    }

    /** The given IDs, and the origins of those that belong to replays in a consumer group or its dead letters. */
    @Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Set<Long> withQueuedOrigins(Queue queue, ConsumerGroup consumerGroup, Set<Long> ids) {
        return replays.withQueuedOrigins(queue, consumerGroup, ids);
    }

    /** Reports that all messages are selected. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void selected(BulkTask task) {
        change(task.id(), Set.of(Status.SELECTING), entity -> {
            if (task.action() == BulkAction.REPLAY
                    || (task.action() == BulkAction.DELETE_ARCHIVED && selected.hasReplays(task.id()))) {
                SelectedMessageRepository.Sorted sorted = selected.sortByOrigin(task.id());
                entity.recount(sorted.selected(), sorted.skipped());
            }
            entity.enter(Status.SELECTED, now());
        });
    }

    /** Fails a task whose selection cannot be completed. The selected messages stay unchanged. */
    @Transactional
    public void fail(BulkTask task, @Nullable String reason) {
        change(task.id(), Set.of(Status.SELECTING), entity -> entity.fail(reason, now()));
    }

    /**
     * Starts a task; false if its messages are not selected yet, or it was started or cancelled before.
     *
     * @param perSecond maximum number of messages per second, or null to keep the task's rate
     */
    @Transactional
    public boolean start(String id, @Nullable Integer perSecond) {
        return change(id, Set.of(Status.SELECTED), entity -> {
            entity.start(perSecond, now());
            runner.wake();
        });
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

    /** The tasks of a queue, the newest first, without those that only select. */
    @Transactional(readOnly = true)
    public List<BulkTask> latest(Queue queue, int limit) {
        return repository
                .findByQueueIdAndActionNotOrderByCreatedAtDescIdAsc(queue.id(), BulkAction.SELECT, Limit.of(limit))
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
