package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.task.DestinationResolver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One step of a move task: removes messages from its queue and adds them to others as new messages, in one transaction.
 * A task scans the queue in primary key order and stores its cursor, so it reads messages without a destination only
 * once, however many there are.
 */
final class MessageMover {

    private static final int PAGE = 1_000;
    private static final int MAX_PAGES = 10;
    private static final long MAX_CLOCK_SKEW_MILLIS = 1_000;

    /**
     * The messages of the queue between two positions.
     *
     * @param movable those that can be moved, in the order of the key
     * @param last whether there is no next page
     */
    private record Page(MoveCursor begin, MoveCursor end, List<MoveCandidate> movable, boolean last) {}

    private final MovableMessageRepository repository;
    private final MoveTaskEntity entity;
    private final MoveTask task;
    private final Queue source;
    private final DestinationResolver destinations;
    private final long now;
    private final MessageTransfer transfer;
    /** The reason why messages were left in the queue; null if none were so far. */
    private @Nullable Failure failure;

    /** @param task locked */
    MessageMover(
            MovableMessageRepository repository,
            MessageTransfer transfer,
            MoveTaskEntity task,
            Queue source,
            DestinationResolver destinations,
            long now) {
        this.repository = repository;
        this.transfer = transfer;
        this.entity = task;
        this.task = task.toMoveTask();
        this.source = source;
        this.destinations = destinations;
        this.now = now;
        this.failure = this.task.failure();
    }

    MoveStep move(int limit) {

        Page page = page(entity.passed());
        for (int pages = 1; page.movable().isEmpty() && !page.last() && pages < MAX_PAGES; pages++) {
            page = page(page.end());
        }
        List<MoveCandidate> chosen = choose(page, limit);
        if (source.isFifo() && !chosen.isEmpty()) {
            Set<String> locked = repository.lockMessageGroups(source, chosen);
            page = page(page.begin()); // read again, because earlier lock holders may have changed it
            chosen = choose(onlyGroups(locked, page), limit);
        }
        List<Moved> moved = transfer.move(source, source.primary(), chosen, destinations, now);
        List<MoveCandidate> remaining = new ArrayList<>(page.movable());
        if (moved.size() == chosen.size()) {
            remaining.removeAll(Set.copyOf(chosen));
        }
        MoveCursor passed =
                remaining.isEmpty() ? page.end() : remaining.getFirst().key().before();
        entity.advance(moved.size(), passed, failure);
        return new MoveStep(moved, remaining.isEmpty() && page.last(), failure);
    }

    /** As in a receive, a hidden message blocks the later messages of its group. */
    private Page page(MoveCursor after) {
        long visibleAt = latestVisibleAt();
        List<MoveCandidate> rows = repository.nextPage(source, after, visibleAt, PAGE);
        List<MoveCandidate> movable = new ArrayList<>();
        String blockedGroup = null;
        MoveCursor end = after;
        for (MoveCandidate row : rows) {
            String messageGroup = row.key().messageGroup();
            if (row.key().visibleAt() > visibleAt) {
                blockedGroup = messageGroup;
            }
            if (messageGroup.equals(blockedGroup)) {
                end = new MoveCursor(messageGroup, 0, Long.MAX_VALUE);
                continue;
            }
            end = row.key();
            if (isExpired(row)) {
                continue;
            }
            Failure obstacle = whyUnmovable(row);
            if (obstacle == null) {
                movable.add(row);
            } else if (failure == null) {
                failure = obstacle;
            }
        }
        return new Page(after, end, movable, rows.size() < PAGE);
    }

    private @Nullable Failure whyUnmovable(MoveCandidate message) {
        if (destinations.find(message.source()).isEmpty()) {
            return message.source() == null ? Failure.ORIGIN_UNKNOWN : Failure.DESTINATION_MISSING;
        }
        return transfer.isTooLarge(message) ? Failure.TOO_LARGE : null;
    }

    /**
     * The latest time at which a message to be moved became visible. Messages that arrived after the start are moved
     * only until the number counted at the start is reached. Otherwise, a task would never end if consumers fail again
     * on the moved messages.
     */
    private long latestVisibleAt() {
        return task.moved() < task.toMove() ? now : Math.min(now, task.startedAt() + MAX_CLOCK_SKEW_MILLIS);
    }

    /** An expired message that maintenance has not removed yet must not be moved, because it would be valid again. */
    private boolean isExpired(MoveCandidate message) {
        return message.sentAt() <= source.expiredUntil(now);
    }

    /**
     * The next messages to be moved. The key of a FIFO queue begins with the message group, so the oldest messages can
     * be moved first only if all messages are on one page.
     */
    private List<MoveCandidate> choose(Page page, int limit) {
        List<MoveCandidate> messages = new ArrayList<>(page.movable());
        if (source.isFifo() && page.last()) {
            messages.sort(Comparator.comparingLong(message -> message.key().id()));
        }
        int count = 0;
        long bytes = 0;
        for (MoveCandidate message : messages) {
            bytes += message.bytes();
            if (count == limit || count > 0 && bytes > transfer.maxStepBytes()) {
                break;
            }
            count++;
        }
        return messages.subList(0, count);
    }

    private static Page onlyGroups(Set<String> messageGroups, Page page) {
        List<MoveCandidate> movable = page.movable().stream()
                .filter(message -> messageGroups.contains(message.key().messageGroup()))
                .toList();
        return new Page(page.begin(), page.end(), movable, page.last());
    }
}
