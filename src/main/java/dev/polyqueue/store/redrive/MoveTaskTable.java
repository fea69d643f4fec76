package dev.polyqueue.store.redrive;

import dev.polyqueue.engine.database.CommitOrder;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.redrive.MoveTaskStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The store of move tasks. */
@Transactional
class MoveTaskTable implements MoveTaskStore {

    private static final String ADD = """
            INSERT INTO move_task (id, queue_id, dialect, account, region, source, destination, per_second, status,
              started_at, moved, to_move, version)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)
            ON CONFLICT DO NOTHING
            """;

    private static final String FIND = """
            SELECT id, queue_id, dialect, account, region, source, destination, per_second, status, failure, started_at,
              moved, to_move
            FROM move_task
            WHERE id = ?
            """;

    private static final String LATEST = """
            SELECT id, queue_id, dialect, account, region, source, destination, per_second, status, failure, started_at,
              moved, to_move
            FROM move_task
            WHERE queue_id = ?
            ORDER BY started_at DESC
            LIMIT ?
            """;

    private static final String ACTIVE = """
            SELECT id, queue_id, dialect, account, region, source, destination, per_second, status, failure, started_at,
              moved, to_move
            FROM move_task
            WHERE status IN ('RUNNING', 'CANCELLING')
            """;

    private static final String CANCEL = """
            UPDATE move_task SET status = 'CANCELLING', version = version + 1
            WHERE id = ? AND status = 'RUNNING'
            RETURNING id, queue_id, dialect, account, region, source, destination, per_second, status, failure,
              started_at, moved, to_move
            """;

    private static final String END = """
            UPDATE move_task SET status = ?, failure = ?, version = version + 1
            WHERE id = ? AND status IN ('RUNNING', 'CANCELLING')
            """;

    private final JdbcClient jdbc;
    private final Transfer.Tables tables;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    MoveTaskTable(Transfer.Tables tables, CommitOrder commitOrder, MessageObserver observer) {
        this.jdbc = tables.jdbc();
        this.tables = tables;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    @Override
    public boolean add(MoveTask task) {
        return jdbc.sql(ADD)
                        .param(task.id())
                        .param(task.queueId())
                        .param(task.source().dialect().name())
                        .param(task.source().account())
                        .param(task.source().region())
                        .param(task.source().name())
                        .param(task.destination())
                        .param(task.perSecond())
                        .param(task.status().name())
                        .param(task.startedAt())
                        .param(task.moved())
                        .param(task.toMove())
                        .update()
                > 0;
    }

    @Override
    public Optional<MoveTask> find(String id) {
        return jdbc.sql(FIND).param(id).query(MoveTaskTable::task).optional();
    }

    @Override
    public List<MoveTask> latest(long queueId, int limit) {
        return jdbc.sql(LATEST)
                .params(queueId, limit)
                .query(MoveTaskTable::task)
                .list();
    }

    @Override
    public List<MoveTask> active() {
        return jdbc.sql(ACTIVE).query(MoveTaskTable::task).list();
    }

    @Override
    public Optional<MoveTask> cancel(String id) {
        return jdbc.sql(CANCEL).param(id).query(MoveTaskTable::task).optional();
    }

    @Override
    public void end(String id, Status status, @Nullable Failure failure) {
        jdbc.sql(END)
                .param(status.name())
                .param(failure == null ? null : failure.name())
                .param(id)
                .update();
    }

    @Override
    public Optional<Step> move(MoveTask task, Queue source, Destinations destinations, int limit, long now) {
        Optional<Step> done = new MessageMover(tables, task, source, destinations, now).move(limit);
        done.ifPresent(step -> commitOrder.afterCommit(() -> observer.moved(source, step.moved())));
        return done;
    }

    private static MoveTask task(ResultSet row, int number) throws SQLException {
        String failure = row.getString("failure");
        return new MoveTask(
                row.getString("id"),
                row.getLong("queue_id"),
                new QueueKey(
                        Dialect.valueOf(row.getString("dialect")),
                        row.getString("account"),
                        row.getString("region"),
                        row.getString("source")),
                row.getString("destination"),
                row.getObject("per_second", Integer.class),
                Status.valueOf(row.getString("status")),
                failure == null ? null : Failure.valueOf(failure),
                row.getLong("started_at"),
                row.getLong("moved"),
                row.getLong("to_move"));
    }
}
