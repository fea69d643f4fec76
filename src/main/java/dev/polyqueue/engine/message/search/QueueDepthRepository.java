package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.database.AccountTimes;
import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.UniqueIds;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Counts the messages in the tables. */
@Repository
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
class QueueDepthRepository implements QueueDepths {

    /**
     * One row per queue: the counts of its consumer groups, the count of their dead-letter groups, the id of the oldest message,
     * and the counts of blocked and of noisy message groups.
     * For standard queues the index alone is enough. But an id has the real time of sending, so the rows are read if
     * the account has another clock.
     */
    private static final String DEPTHS = """
            SELECT queue.id, queue.dialect, queue.account, queue.region, queue.name,
                   coalesce(sum(counts.visible) FILTER (WHERE consumer_group.dead_letters_of IS NULL), 0),
                   coalesce(sum(counts.in_flight) FILTER (WHERE consumer_group.dead_letters_of IS NULL), 0),
                   coalesce(sum(counts.delayed) FILTER (WHERE consumer_group.dead_letters_of IS NULL), 0),
                   coalesce(sum(counts.visible + counts.in_flight + counts.delayed)
                              FILTER (WHERE consumer_group.dead_letters_of IS NOT NULL), 0),
                   min(counts.oldest),
                   sum(counts.blocked),
                   min(CASE WHEN own.time IS NOT NULL THEN :now - own.time + least(
                     (SELECT min(sent_at) FROM delivery WHERE consumer_group_id = consumer_group.consumer_group_id),
                     (SELECT min(sent_at) FROM fifo_delivery WHERE consumer_group_id = consumer_group.consumer_group_id)) END),
                   sum(CASE WHEN queue.dialect = 'SQS' AND counts.in_flight >= :noisyMessages THEN (
                     SELECT count(*) FROM (
                       SELECT FROM delivery
                       WHERE consumer_group_id = consumer_group.consumer_group_id AND bucket = -3 AND visible_at > clock.now
                       GROUP BY message_group_hash
                       HAVING count(*) >= :noisyMessages AND count(*) * :noisyOneIn > counts.in_flight) AS noisy) END)
            FROM queue
            LEFT JOIN unnest(:accounts::text[], :times::int8[]) AS own(account, time) ON own.account = queue.account
            CROSS JOIN LATERAL (SELECT coalesce(own.time, :now) AS now) AS clock
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            CROSS JOIN LATERAL (
              SELECT count(*) FILTER (WHERE visible_at <= clock.now) AS visible,
                     count(*) FILTER (WHERE visible_at > clock.now AND receive_count > 0) AS in_flight,
                     count(*) FILTER (WHERE visible_at > clock.now AND receive_count = 0) AS delayed, min(id) AS oldest,
                     0 AS blocked
              FROM delivery WHERE queue.kind = 'STANDARD' AND consumer_group_id = consumer_group.consumer_group_id
              UNION ALL
              SELECT count(*) FILTER (WHERE visible_at <= clock.now),
                     count(*) FILTER (WHERE visible_at > clock.now AND receive_count > 0),
                     count(*) FILTER (WHERE visible_at > clock.now AND receive_count = 0), min(id),
                     (SELECT count(*) FROM fifo_message_group
                      WHERE queue.kind = 'FIFO' AND consumer_group_id = consumer_group.consumer_group_id
                        AND ready_at > clock.now AND ready_at < 9000000000000000000)
              FROM fifo_delivery WHERE queue.kind = 'FIFO' AND consumer_group_id = consumer_group.consumer_group_id) AS counts
            GROUP BY queue.id
            """;

    private static final String MOVES =
            "SELECT queue_id, moved, to_move FROM move_task WHERE status IN ('RUNNING', 'CANCELLING')";

    private final Clocks clocks;
    private final JdbcClient jdbc;

    QueueDepthRepository(JdbcClient jdbc, Clocks clocks) {
        this.clocks = clocks;
        this.jdbc = jdbc;
    }

    @Override
    public List<Depth> depths() {
        return jdbc.sql(DEPTHS)
                .params(AccountTimes.parameters(clocks.times()))
                .param("noisyMessages", MessageCounts.NOISY_MESSAGES)
                .param("noisyOneIn", MessageCounts.NOISY_ONE_IN)
                .query((row, n) -> depth(row))
                .list();
    }

    @Override
    public List<Move> moves() {
        return jdbc.sql(MOVES)
                .query((row, n) -> new Move(row.getLong(1), row.getLong(2), row.getLong(3)))
                .list();
    }

    private static Depth depth(ResultSet row) throws SQLException {
        Long byOwnClock = row.getObject(12, Long.class);
        Long oldestId = row.getObject(10, Long.class);
        long oldestSentAt = byOwnClock != null ? byOwnClock : oldestId == null ? -1 : UniqueIds.millisOf(oldestId);
        QueueKey key =
                new QueueKey(Dialect.valueOf(row.getString(2)), row.getString(3), row.getString(4), row.getString(5));
        return new Depth(
                row.getLong(1),
                key,
                row.getLong(6),
                row.getLong(7),
                row.getLong(8),
                row.getLong(9),
                row.getLong(11),
                row.getLong(13),
                oldestSentAt);
    }
}
