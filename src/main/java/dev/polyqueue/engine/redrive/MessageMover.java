package dev.polyqueue.engine.redrive;

import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * One step of a move task: removes messages from its queue and adds them to others as new messages, in one transaction.
 * A task goes through the queue in the order of the key and remembers how far it has come. So it reads messages without
 * a destination only once, however many there are.
 */
final class MessageMover {

    private static final int PAGE = 1_000;
    private static final int MAX_PAGES = 10;
    private static final long MAX_CLOCK_SKEW_MILLIS = 1_000;

    // Messages that were received before, and those of each priority, are in separate buckets. As a receive also raises
    // visible_at, it cannot put a message before the cursor, where the task would miss it.
    private static final String NEXT = """
            SELECT message.* FROM generate_series(-3, 16) AS part(bucket)
            CROSS JOIN LATERAL (
              SELECT '', visible_at, id, sent_at, source,
                     coalesce(octet_length(attributes), 0) + coalesce(octet_length(body), 0), bucket
              FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND bucket = part.bucket AND (visible_at, id) > (:afterVisibleAt, :afterId) AND visible_at <= :visibleAt
              ORDER BY visible_at, id LIMIT :limit) AS message
            ORDER BY visible_at, id LIMIT :limit
            """;

    private static final String NEXT_FIFO = """
            SELECT message_group, visible_at, sequence, sent_at, source,
                   coalesce(octet_length(attributes), 0) + octet_length(body), 0
            FROM fifo_delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND (message_group, sequence) > (:afterMessageGroup, :afterSequence)
            ORDER BY message_group, sequence LIMIT :limit
            """;

    private static final String LOCK_MESSAGE_GROUPS = CitusSql.expand("""
            ${holdShard}
            SELECT wanted.message_group FROM unnest(:messageGroup::text[]) AS wanted(message_group)
            CROSS JOIN LATERAL (
              SELECT 1 FROM fifo_message_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = wanted.message_group
              ORDER BY version DESC LIMIT 1 FOR UPDATE SKIP LOCKED) AS latest
            """);

    /**
     * The messages of the queue between two positions.
     *
     * @param movable those that can be moved, in the order of the key
     * @param last whether there is no next page
     */
    private record Page(MoveCursor begin, MoveCursor end, List<MoveCandidate> movable, boolean last) {}

    private final JdbcClient jdbc;
    private final MoveTaskEntity entity;
    private final MoveTask task;
    private final Queue source;
    private final Destinations destinations;
    private final long now;
    private final MessageTransfer transfer;
    /** Why messages stay in the queue; null if none do so far. */
    private @Nullable Failure failure;

    /** @param task locked */
    MessageMover(
            JdbcClient jdbc,
            MessageTransfer transfer,
            MoveTaskEntity task,
            Queue source,
            Destinations destinations,
            long now) {
        this.jdbc = jdbc;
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
            Set<String> locked = lockMessageGroups(chosen);
            page = page(page.begin()); // read again, because earlier lock holders may have changed it
            chosen = choose(onlyGroups(locked, page), limit);
        }
        List<Moved> moved = transfer.move(source, chosen, destinations, now);
        List<MoveCandidate> remaining = new ArrayList<>(page.movable());
        if (moved.size() == chosen.size()) {
            remaining.removeAll(Set.copyOf(chosen));
        }
        MoveCursor passed =
                remaining.isEmpty() ? page.end() : remaining.get(0).key().before();
        entity.advance(moved.size(), passed, failure);
        return new MoveStep(moved, remaining.isEmpty() && page.last(), failure);
    }

    /** Of a message group, only the messages before the first hidden one can be moved, as in a receive. */
    private Page page(MoveCursor after) {
        int consumerGroupId = source.primary().id();
        long visibleAt = latestVisibleAt();
        List<MoveCandidate> rows = source.isFifo()
                ? jdbc.sql(NEXT_FIFO)
                        .param("queueId", source.id())
                        .param("consumerGroupId", consumerGroupId)
                        .param("afterMessageGroup", after.messageGroup())
                        .param("afterSequence", after.id())
                        .param("limit", PAGE)
                        .query((row, n) -> MoveCandidate.of(row))
                        .list()
                : jdbc.sql(NEXT)
                        .param("queueId", source.id())
                        .param("consumerGroupId", consumerGroupId)
                        .param("afterVisibleAt", after.visibleAt())
                        .param("afterId", after.id())
                        .param("visibleAt", visibleAt)
                        .param("limit", PAGE)
                        .query((row, n) -> MoveCandidate.of(row))
                        .list();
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

    /** Locks the message groups of some messages, except those in use, and returns the locked ones. */
    private Set<String> lockMessageGroups(List<MoveCandidate> messages) {
        List<String> wanted = messages.stream()
                .map(message -> message.key().messageGroup())
                .distinct()
                .toList();
        return new HashSet<>(jdbc.sql(LOCK_MESSAGE_GROUPS)
                .param("messageGroup", texts(wanted, group -> group))
                .param("queueId", source.id())
                .param("consumerGroupId", source.primary().id())
                .query((row, n) -> row.getString(1))
                .list());
    }
}
