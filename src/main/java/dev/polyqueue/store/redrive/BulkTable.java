package dev.polyqueue.store.redrive;

import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.longs;
import static dev.polyqueue.engine.database.SqlArrays.texts;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkStore;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.database.CommitOrder;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.redrive.MoveTaskStore.Destinations;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.store.redrive.Transfer.Candidate;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The store of bulk tasks and of the messages that were selected for them. */
@Transactional
class BulkTable implements BulkStore {

    /** Redriven messages pass through this server's memory. */
    private static final long MAX_BYTES = 4 << 20;

    private static final String ADD = """
            INSERT INTO bulk_task (id, queue_id, consumer_group, action, per_second, status, created_at, progressed_at)
            SELECT :id, queue.id, :group, :action, nullif(:perSecond, 0), :status, :createdAt, :createdAt FROM queue
            WHERE dialect = :dialect AND account = :account AND region = :region AND name = :name
            """;

    private static final String FIND = """
            SELECT bulk_task.id, queue.dialect, queue.account, queue.region, queue.name, bulk_task.consumer_group,
                   bulk_task.action, bulk_task.per_second, bulk_task.status, bulk_task.created_at, bulk_task.progressed_at,
                   bulk_task.selected, bulk_task.done, bulk_task.changed, bulk_task.without_source
            FROM bulk_task JOIN queue ON queue.id = bulk_task.queue_id
            WHERE bulk_task.id = :id
            """;

    private static final String LATEST = """
            SELECT bulk_task.id, queue.dialect, queue.account, queue.region, queue.name, bulk_task.consumer_group,
                   bulk_task.action, bulk_task.per_second, bulk_task.status, bulk_task.created_at, bulk_task.progressed_at,
                   bulk_task.selected, bulk_task.done, bulk_task.changed, bulk_task.without_source
            FROM bulk_task JOIN queue ON queue.id = bulk_task.queue_id
            WHERE bulk_task.queue_id = :queueId ORDER BY bulk_task.created_at DESC, bulk_task.id LIMIT :limit
            """;

    private static final String RUNNING = """
            SELECT bulk_task.id, queue.dialect, queue.account, queue.region, queue.name, bulk_task.consumer_group,
                   bulk_task.action, bulk_task.per_second, bulk_task.status, bulk_task.created_at, bulk_task.progressed_at,
                   bulk_task.selected, bulk_task.done, bulk_task.changed, bulk_task.without_source
            FROM bulk_task JOIN queue ON queue.id = bulk_task.queue_id
            WHERE bulk_task.status = 'RUNNING' ORDER BY bulk_task.created_at, bulk_task.id
            """;

    private static final String SELECT = """
            WITH task AS (
              UPDATE bulk_task SET selected = selected + :count, progressed_at = :now WHERE id = :id AND status = 'SELECTING'
              RETURNING selected)
            INSERT INTO bulk_message (task_id, before, buckets, visible_at, ids, sequences, message_groups)
            SELECT :id, task.selected - :count, :bucket::int4[], :visibleAt::int8[], :messageId::int8[], :sequence::int8[],
                   :messageGroup::text[]
            FROM task
            """;

    private static final String CHANGE = """
            UPDATE bulk_task SET status = :to, progressed_at = :now WHERE id = :id AND status = ANY (:from::text[])
            """;

    private static final String START = """
            UPDATE bulk_task SET status = 'RUNNING', progressed_at = :now, per_second = coalesce(nullif(:perSecond, 0), per_second)
            WHERE id = :id AND status = 'SELECTED'
            """;

    /** Finds nothing if another node is working on the task or it has progressed since it was read. */
    private static final String LOCK = """
            SELECT 1 FROM bulk_task
            WHERE id = :id AND status = 'RUNNING' AND done + changed + without_source = :passed FOR UPDATE SKIP LOCKED
            """;

    private static final String NEXT = """
            SELECT message.bucket, message.visible_at, message.id, message.sequence, message.message_group
            FROM (SELECT * FROM bulk_message WHERE task_id = :id AND before <= :passed ORDER BY before DESC LIMIT 1) AS part,
                 unnest(part.buckets, part.visible_at, part.ids, part.sequences, part.message_groups)
                 WITH ORDINALITY AS message(bucket, visible_at, id, sequence, message_group, number)
            WHERE message.number > :passed - part.before ORDER BY message.number LIMIT :limit
            """;

    /** Ends the task after the last message. */
    private static final String ADVANCE = """
            UPDATE bulk_task
            SET done = done + :done, changed = changed + :changed, without_source = without_source + :withoutSource,
                progressed_at = :now,
                status = CASE WHEN done + changed + without_source + :done + :changed + :withoutSource >= selected
                              THEN 'COMPLETED' ELSE status END
            WHERE id = :id
            """;

    private static final String GO_ON =
            "UPDATE bulk_task SET progressed_at = :now WHERE id = :id AND status = 'SELECTING'";

    private static final String INTERRUPT =
            "UPDATE bulk_task SET status = 'FAILED' WHERE status = 'SELECTING' AND progressed_at < :before";

    private static final String FORGET_MESSAGES = """
            DELETE FROM bulk_message WHERE task_id IN (
              SELECT id FROM bulk_task WHERE status IN ('CANCELLED', 'COMPLETED', 'FAILED'))
            """;

    private static final String FORGET =
            "DELETE FROM bulk_task WHERE created_at < :createdBefore AND status <> 'RUNNING'";

    private final JdbcClient jdbc;
    private final Transfer.Tables tables;
    private final SelectedMessageRepository selected;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;
    private final Clocks clocks;

    BulkTable(
            Transfer.Tables tables,
            SelectedMessageRepository selected,
            Clocks clocks,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.jdbc = tables.jdbc();
        this.tables = tables;
        this.selected = selected;
        this.clocks = clocks;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    @Override
    public void add(BulkTask task) {
        Integer perSecond = task.perSecond();
        jdbc.sql(ADD)
                .param("id", task.id())
                .param("group", task.group())
                .param("action", task.action().name())
                .param("perSecond", perSecond == null ? 0 : perSecond)
                .param("status", task.status().name())
                .param("createdAt", task.createdAt())
                .param("dialect", task.queue().dialect().name())
                .param("account", task.queue().account())
                .param("region", task.queue().region())
                .param("name", task.queue().name())
                .update();
    }

    @Override
    public boolean select(String taskId, List<MessagePosition> messages) {
        long now = clocks.service().now();
        if (messages.isEmpty()) {
            return jdbc.sql(GO_ON).param("id", taskId).param("now", now).update() > 0;
        }
        return jdbc.sql(SELECT)
                        .param("id", taskId)
                        .param("count", messages.size())
                        .param("now", now)
                        .param("bucket", ints(messages, MessagePosition::bucket))
                        .param("visibleAt", longs(messages, MessagePosition::visibleAt))
                        .param("messageId", longs(messages, MessagePosition::id))
                        .param("sequence", longs(messages, MessagePosition::sequence))
                        .param("messageGroup", texts(messages, MessagePosition::messageGroup))
                        .update()
                > 0;
    }

    @Override
    public boolean change(String taskId, Set<Status> from, Status to) {
        return jdbc.sql(CHANGE)
                        .param("id", taskId)
                        .param("to", to.name())
                        .param("now", clocks.service().now())
                        .param("from", texts(List.copyOf(from), Status::name))
                        .update()
                > 0;
    }

    @Override
    public boolean start(String taskId, @Nullable Integer perSecond) {
        return jdbc.sql(START)
                        .param("id", taskId)
                        .param("perSecond", perSecond == null ? 0 : perSecond)
                        .param("now", clocks.service().now())
                        .update()
                > 0;
    }

    @Override
    public Optional<BulkTask> find(String taskId) {
        return jdbc.sql(FIND)
                .param("id", taskId)
                .query((row, n) -> BulkTable.task(row))
                .optional();
    }

    @Override
    public List<BulkTask> latest(long queueId, int limit) {
        return jdbc.sql(LATEST)
                .param("queueId", queueId)
                .param("limit", limit)
                .query((row, n) -> BulkTable.task(row))
                .list();
    }

    @Override
    public List<BulkTask> running() {
        return jdbc.sql(RUNNING).query((row, n) -> BulkTable.task(row)).list();
    }

    @Override
    public int clean(long createdBefore, long interrupted) {
        jdbc.sql(INTERRUPT).param("before", interrupted).update();
        jdbc.sql(FORGET_MESSAGES).update();
        return jdbc.sql(FORGET).param("createdBefore", createdBefore).update();
    }

    private static BulkTask task(ResultSet row) throws SQLException {
        int perSecond = row.getInt(8);
        return new BulkTask(
                row.getString(1),
                new QueueKey(Dialect.valueOf(row.getString(2)), row.getString(3), row.getString(4), row.getString(5)),
                row.getString(6),
                BulkAction.valueOf(row.getString(7)),
                perSecond == 0 ? null : perSecond,
                Status.valueOf(row.getString(9)),
                row.getLong(10),
                row.getLong(11),
                row.getLong(12),
                new BulkResult(row.getLong(13), row.getLong(14), row.getLong(15)));
    }

    @Override
    public Step apply(Selection selection, List<MessagePosition> messages, Destinations destinations, long now) {
        return change(selection, messages, destinations, now);
    }

    @Override
    public Optional<Step> next(BulkTask task, Selection selection, int limit, Destinations destinations, long now) {

        long passed = task.result().total();
        if (jdbc.sql(LOCK)
                .param("id", task.id())
                .param("passed", passed)
                .query((row, n) -> true)
                .list()
                .isEmpty()) {
            return Optional.empty();
        }
        List<MessagePosition> messages = jdbc.sql(NEXT)
                .param("id", task.id())
                .param("passed", passed)
                .param("limit", limit)
                .query((row, n) -> new MessagePosition(
                        row.getInt(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getString(5)))
                .list();
        Step step = change(selection, messages, destinations, now);
        jdbc.sql(ADVANCE)
                .param("id", task.id())
                .param("now", clocks.service().now())
                .param("done", step.result().done())
                .param("changed", step.result().changed())
                .param("withoutSource", step.result().withoutSource())
                .update();
        return Optional.of(step);
    }

    private Step change(Selection selection, List<MessagePosition> messages, Destinations destinations, long now) {
        Queue queue = selection.queue();
        int groupId = selection.group().id();
        Step step = switch (selection.action()) {
            case DELETE -> step(messages, selected.delete(queue, groupId, messages, now));
            case RELEASE -> step(messages, selected.release(queue, groupId, messages, now));
            case REDRIVE ->
                selection.group().isDeadLetterGroup()
                        ? returnToGroup(selection, messages, now)
                        : redrive(queue, messages, destinations, now);
        };
        if (!step.done().isEmpty()) {
            commitOrder.afterCommit(() -> report(selection, step, now));
        }
        return step;
    }

    private static Step step(List<MessagePosition> messages, Set<Long> changed) {
        List<MessagePosition> done = messages.stream()
                .filter(message -> changed.contains(message.id()))
                .toList();
        return new Step(done, List.of(), new BulkResult(done.size(), messages.size() - done.size(), 0));
    }

    /** Returns messages from a dead-letter group to the group whose dead letters they are. */
    private Step returnToGroup(Selection selection, List<MessagePosition> messages, long now) {
        Queue queue = selection.queue();
        Optional<ConsumerGroup> target =
                queue.group(String.valueOf(selection.group().deadLettersOf()));
        if (target.isEmpty()) {
            return new Step(List.of(), List.of(), new BulkResult(0, 0, messages.size()));
        }
        Step step = step(
                messages,
                selected.returnToGroup(selection.group().id(), target.get().id(), messages, now));
        List<Moved> moved = step.done().stream()
                .map(message -> new Moved(message.id(), message.id(), queue))
                .toList();
        return new Step(step.done(), moved, step.result());
    }

    /** Begins with only some of the messages if they are large. */
    private Step redrive(Queue queue, List<MessagePosition> messages, Destinations destinations, long now) {
        if (queue.isFifo()) {
            tables.messageGroups()
                    .lock(messages.stream()
                            .map(message -> new MessageGroupKey(queue.primary().id(), message.messageGroup()))
                            .toList());
        }
        Transfer transfer = new Transfer(tables, queue, destinations, now);
        List<Candidate> movable = new ArrayList<>();
        int withoutSource = 0;
        long bytes = 0;
        for (Candidate message : transfer.seen(messages)) {
            if (destinations.find(message.source()).isPresent()) {
                movable.add(message);
                bytes += message.bytes();
            } else {
                withoutSource++;
            }
        }
        if (bytes > MAX_BYTES && messages.size() > 1) {
            return redrive(queue, messages.subList(0, messages.size() / 2), destinations, now);
        }
        movable.sort(Comparator.comparingLong(message -> message.key().id()));
        List<Moved> moved = transfer.move(movable);
        Set<Long> done = moved.stream().map(Moved::id).collect(Collectors.toSet());
        return new Step(
                messages.stream().filter(message -> done.contains(message.id())).toList(),
                moved,
                new BulkResult(moved.size(), messages.size() - moved.size() - withoutSource, withoutSource));
    }

    private void report(Selection selection, Step step, long now) {
        Queue queue = selection.queue();
        List<Receipt> receipts = step.done().stream()
                .map(message -> new Receipt(
                        queue.id(),
                        selection.group().id(),
                        message.bucket(),
                        message.visibleAt(),
                        queue.isFifo() ? message.sequence() : message.id(),
                        0,
                        now,
                        now,
                        queue.isFifo() ? message.messageGroup() : null))
                .toList();
        List<Settled> results = Collections.nCopies(receipts.size(), Settled.DONE);
        switch (selection.action()) {
            case DELETE -> observer.deleted(queue, receipts, results);
            case RELEASE ->
                observer.visibilityChanged(
                        queue,
                        receipts.stream()
                                .map(receipt -> new VisibilityChange(receipt, 0))
                                .toList(),
                        results);
            case REDRIVE -> observer.moved(queue, step.moved());
        }
    }
}
