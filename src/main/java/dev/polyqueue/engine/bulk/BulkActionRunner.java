package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository.QueuedReplay;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MessageTransfer;
import dev.polyqueue.engine.redrive.MoveCandidate;
import dev.polyqueue.engine.task.DestinationResolver;
import dev.polyqueue.engine.task.StepContext;
import dev.polyqueue.engine.transaction.CommitOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Deletes, releases, redrives or replays selected messages, in the caller's transaction. */
@Component
class BulkActionRunner {

    private final SelectedMessageRepository selected;
    private final SelectedMessageLocker locker;
    private final MessageTransfer transfer;
    private final ArchiveEraser eraser;
    private final ReplayPolicy replayPolicy;
    private final MemoryBudget budget;
    private final ArchivePolicy policy;
    private final MessageReplayer replayer;
    private final ReplayRecordRepository replays;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    BulkActionRunner(
            SelectedMessageRepository selected,
            SelectedMessageLocker locker,
            MessageTransfer transfer,
            ArchiveEraser eraser,
            ReplayPolicy replayPolicy,
            MemoryBudget budget,
            ArchivePolicy policy,
            MessageReplayer replayer,
            ReplayRecordRepository replays,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.selected = selected;
        this.locker = locker;
        this.transfer = transfer;
        this.eraser = eraser;
        this.replayPolicy = replayPolicy;
        this.budget = budget;
        this.policy = policy;
        this.replayer = replayer;
        this.replays = replays;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /** The memory for one request, or for one step of a task. */
    ActionMemory newMemory() {
        return new ActionMemory(budget);
    }

    /**
     * Applies the action to the messages that {@link SelectedMessageLocker} chooses. May stop early; the result says
     * how many it has processed.
     *
     * @throws dev.polyqueue.engine.QueueChangedException if one of the queues is outdated
     */
    BulkStep apply(
            BulkOperation operation,
            List<MessagePosition> messages,
            long now,
            StepContext context,
            ActionMemory memory) {
        Queue queue = operation.queue();
        boolean inDeadLetterGroup = operation.consumerGroup().isDeadLetterGroup();
        DestinationResolver destinations = context.destinations(queue, operation.onlyDestination());
        BulkStep step = switch (operation.action()) {
            case SELECT -> throw new IllegalArgumentException("A selection has no action");
            case DELETE, ERASE -> delete(operation, Queued.all(messages), now);
            case DELETE_ARCHIVED -> step(messages, messages, eraser.erase(operation, Archived.all(messages)));
            case ERASE_ARCHIVED -> step(messages, messages, eraser.eraseExactly(operation, Archived.all(messages)));
            case REPLAY -> replayer.replay(operation, Archived.all(messages), memory);
            case RELEASE -> release(operation, Queued.all(messages), now);
            case REDRIVE -> {
                List<Queued> queued = Queued.all(messages);
                yield inDeadLetterGroup && !queue.isFifo()
                        ? returnToConsumerGroup(operation, queued, now)
                        : redrive(operation, queued, locker.lock(operation, queued, now), destinations, now, memory);
            }
        };
        if (!step.done().isEmpty()) {
            commitOrder.afterCommit(() -> report(operation, step, now));
            context.wakeAfterCommit(queue, operation.consumerGroup(), now);
            Optional.ofNullable(operation.consumerGroup().deadLettersOf())
                    .flatMap(queue::consumerGroup)
                    .ifPresent(origin -> context.wakeAfterCommit(queue, origin, now));
            destinations.found().forEach(target -> context.wakeAfterCommit(target, target.primary(), now));
        }
        return step;
    }

    private BulkStep delete(BulkOperation operation, List<Queued> messages, long now) {
        Archiving archiving = operation.action().erases()
                ? Archiving.NONE
                : policy.archiving(ArchiveOutcome.REMOVED, operation.queue(), operation.consumerGroup(), now);
        List<Queued> some = messages.subList(0, archiving.maxMessages(messages.size()));
        List<Queued> locked = inOrder(some, locker.lock(operation, some, now));
        List<QueuedReplay> replayed = replayPolicy.replaysAmong(operation, locked);
        Set<Long> deleted =
                selected.delete(operation.queue(), operation.consumerGroup().id(), locked, archiving, now);
        replayPolicy.recordRemoval(operation, replayed);
        if (operation.action().erases() && !replayed.isEmpty()) {
            replays.forget(
                    operation.queue(),
                    operation.consumerGroup(),
                    replayed.stream().map(replay -> replay.origin().id()).toList());
        }
        return step(some, locked, deleted);
    }

    private BulkStep release(BulkOperation operation, List<Queued> messages, long now) {
        List<Queued> locked = List.copyOf(locker.lock(operation, messages, now).values());
        return step(
                messages,
                locked,
                selected.release(operation.queue(), operation.consumerGroup().id(), locked, now));
    }

    /** The current positions of those messages that are locked. */
    static List<Queued> inOrder(List<Queued> messages, Map<Long, Queued> locked) {
        return messages.stream()
                .map(message -> locked.get(message.id()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Only the given messages count, although a release can change others too. */
    private static <P extends MessagePosition> BulkStep step(List<P> messages, List<P> locked, Set<Long> changed) {
        long done = messages.stream()
                .map(MessagePosition::id)
                .distinct()
                .filter(changed::contains)
                .count();
        return new BulkStep(
                locked.stream()
                        .filter(message -> changed.contains(message.id()))
                        .toList(),
                List.of(),
                new BulkResult(done, messages.size() - done, 0));
    }

    /** Returns messages from a standard queue's dead-letter group to the consumer group that they came from. */
    private BulkStep returnToConsumerGroup(BulkOperation operation, List<Queued> messages, long now) {
        Queue queue = operation.queue();
        Optional<ConsumerGroup> target =
                queue.consumerGroup(String.valueOf(operation.consumerGroup().deadLettersOf()));
        if (target.isEmpty()) {
            return new BulkStep(List.of(), List.of(), new BulkResult(0, 0, messages.size()));
        }
        List<Queued> locked = inOrder(messages, locker.lock(operation, messages, now));
        List<Moved> moved = selected.returnToConsumerGroup(
                queue, operation.consumerGroup().id(), target.get(), locked, operation.visibleBy(now), now);
        replays.recordRedriven(moved, now);
        BulkStep step = step(messages, locked, moved.stream().map(Moved::id).collect(Collectors.toSet()));
        return new BulkStep(step.done(), moved, step.result());
    }

    /** Processes only the first messages if all of them would be too large for one step. */
    private BulkStep redrive(
            BulkOperation operation,
            List<Queued> messages,
            Map<Long, Queued> locked,
            DestinationResolver destinations,
            long now,
            ActionMemory memory) {
        Queue queue = operation.queue();
        ConsumerGroup from = operation.consumerGroup();
        List<Queued> current = inOrder(messages, locked);
        List<MoveCandidate> movable = new ArrayList<>();
        int withoutSource = 0;
        long bytes = 0;
        for (MoveCandidate message : transfer.findMovable(queue, from, current, operation.visibleBy(now))) {
            if (destinations.find(message.source()).isEmpty()) {
                withoutSource++;
            } else if (!transfer.isTooLarge(message)) {
                movable.add(message);
                bytes += message.bytes();
            }
        }
        if (bytes > transfer.maxStepBytes() && messages.size() > 1) {
            return redrive(operation, messages.subList(0, messages.size() / 2), locked, destinations, now, memory);
        }
        movable.sort(Comparator.comparingLong(message -> message.key().id()));
        memory.require(bytes);
        List<Moved> moved = transfer.moveReserved(queue, from, movable, destinations, now);
        Set<Long> done = moved.stream().map(Moved::id).collect(Collectors.toSet());
        return new BulkStep(
                current.stream().filter(message -> done.contains(message.id())).toList(),
                moved,
                new BulkResult(moved.size(), messages.size() - moved.size() - withoutSource, withoutSource));
    }

    private void report(BulkOperation operation, BulkStep step, long now) {
        Queue queue = operation.queue();
        List<Queued> done = operation.action().isOnArchive() ? List.of() : Queued.all(step.done());
        List<Receipt> receipts = done.stream()
                .map(message -> new Receipt(
                        queue.id(),
                        operation.consumerGroup().id(),
                        message.bucket(),
                        message.visibleAt(),
                        queue.isFifo() ? message.sequence() : message.id(),
                        0,
                        now,
                        now,
                        queue.isFifo() ? message.messageGroup() : null))
                .toList();
        List<Settled> results =
                done.stream().map(message -> Settled.done(message.id())).toList();
        switch (operation.action()) {
            case DELETE, ERASE -> observer.deleted(queue, receipts, results);
            case RELEASE ->
                observer.visibilityChanged(
                        queue,
                        receipts.stream()
                                .map(receipt -> new VisibilityChange(receipt, 0))
                                .toList(),
                        results);
            case REDRIVE -> observer.moved(queue, step.moved());
            case SELECT, DELETE_ARCHIVED, ERASE_ARCHIVED, REPLAY -> {} // a replay reports its own sends
        }
    }
}
