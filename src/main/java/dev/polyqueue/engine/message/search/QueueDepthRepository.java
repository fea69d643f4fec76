package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.citus.CitusSql;
import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static java.util.stream.Collectors.toMap;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Clocks.Times;
import dev.polyqueue.engine.time.UniqueIds;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.Shards;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Counts the messages in the tables. */
@Repository
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
class QueueDepthRepository implements QueueDepths {

    private static final String CONSUMER_GROUPS = """
            SELECT queue.id, queue.dialect, queue.account, queue.region, queue.name, queue.kind = 'FIFO',
                   consumer_group.consumer_group_id, consumer_group.dead_letters_of IS NOT NULL
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            """;

    /**
     * One row per queue: the counts of its consumer groups, the count of their dead-letter groups, the id of the oldest message,
     * and the counts of blocked and of noisy message groups.
     * For standard queues the index alone is enough. But an id has the real time of sending, so the rows are read if
     * the account has another clock.
     */
    private static final String DEPTHS = CitusSql.expand("""
            SELECT counted.queue,
                   coalesce(sum(counts.visible) FILTER (WHERE NOT counted.dead_letters), 0),
                   coalesce(sum(counts.in_flight) FILTER (WHERE NOT counted.dead_letters), 0),
                   coalesce(sum(counts.delayed) FILTER (WHERE NOT counted.dead_letters), 0),
                   coalesce(sum(counts.visible + counts.in_flight + counts.delayed) FILTER (WHERE counted.dead_letters), 0),
                   min(counts.oldest),
                   sum(counts.blocked),
                   min(CASE WHEN counted.own_clock THEN :now - counted.now + least(
                     (SELECT min(sent_at) FROM delivery
                      WHERE ${inShard(queue_id)}
                        AND consumer_group_id = counted.consumer_group_id),
                     (SELECT min(sent_at) FROM fifo_delivery
                      WHERE ${inShard(queue_id)}
                        AND consumer_group_id = counted.consumer_group_id)) END),
                   sum(CASE WHEN counted.fair AND counts.in_flight >= :noisyMessages THEN (
                     SELECT count(*) FROM (
                       SELECT FROM delivery
                       WHERE ${inShard(queue_id)}
                         AND consumer_group_id = counted.consumer_group_id AND bucket = -3 AND visible_at > counted.now
                       GROUP BY message_group_hash
                       HAVING count(*) >= :noisyMessages AND count(*) * :noisyOneIn > counts.in_flight) AS noisy) END)
            FROM unnest(:queue::int8[], :consumerGroupId::int4[], :deadLetters::bool[], :fifo::bool[], :fair::bool[], :ownClock::bool[],
                        :time::int8[]) AS counted(queue, consumer_group_id, dead_letters, fifo, fair, own_clock, now)
            CROSS JOIN LATERAL (
              SELECT count(*) FILTER (WHERE visible_at <= counted.now) AS visible,
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count > 0) AS in_flight,
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count = 0) AS delayed, min(id) AS oldest,
                     0 AS blocked
              FROM delivery
              WHERE ${inShard(queue_id)}
                AND NOT counted.fifo AND consumer_group_id = counted.consumer_group_id
              UNION ALL
              SELECT count(*) FILTER (WHERE visible_at <= counted.now),
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count > 0),
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count = 0), min(id),
                     (SELECT count(*) FROM fifo_message_group
                      WHERE ${inShard(queue_id)}
                        AND counted.fifo AND consumer_group_id = counted.consumer_group_id
                        AND ready_at > counted.now AND ready_at < 9000000000000000000)
              FROM fifo_delivery
              WHERE ${inShard(queue_id)}
                AND counted.fifo AND consumer_group_id = counted.consumer_group_id) AS counts
            GROUP BY counted.queue
            """);

    private static final String MOVES =
            "SELECT queue_id, moved, to_move FROM move_task WHERE status IN ('RUNNING', 'CANCELLING')";

    /** A consumer group, with what the count must know of its queue. */
    private record Counted(long queueId, QueueKey key, boolean fifo, int consumerGroupId, boolean deadLetters) {

        static Counted read(ResultSet row, int number) throws SQLException {
            QueueKey key = new QueueKey(
                    Dialect.valueOf(row.getString(2)), row.getString(3), row.getString(4), row.getString(5));
            return new Counted(row.getLong(1), key, row.getBoolean(6), row.getInt(7), row.getBoolean(8));
        }
    }

    private final Clocks clocks;
    private final JdbcClient jdbc;
    private final Shards shards;

    QueueDepthRepository(JdbcClient jdbc, Shards shards, Clocks clocks) {
        this.clocks = clocks;
        this.jdbc = jdbc;
        this.shards = shards;
    }

    @Override
    public List<Depth> depths() {
        List<Counted> all = jdbc.sql(CONSUMER_GROUPS).query(Counted::read).list();
        Times times = clocks.times();
        return shards.split(all, Counted::queueId).stream()
                .flatMap(shard -> depths(shard, times).stream())
                .toList();
    }

    private List<Depth> depths(Shard<Counted> shard, Times times) {
        List<Counted> rows = shard.rows();
        Map<Long, QueueKey> keys = rows.stream().collect(toMap(Counted::queueId, Counted::key, (key, same) -> key));
        return shard.sql(jdbc, DEPTHS)
                .param("queue", longs(rows, Counted::queueId))
                .param("consumerGroupId", ints(rows, Counted::consumerGroupId))
                .param("deadLetters", booleans(rows, Counted::deadLetters))
                .param("fifo", booleans(rows, Counted::fifo))
                .param("fair", booleans(rows, each -> each.key().dialect() == Dialect.SQS))
                .param(
                        "ownClock",
                        booleans(
                                rows, each -> times.own().containsKey(each.key().account())))
                .param("time", longs(rows, each -> times.of(each.key().account())))
                .param("now", times.service())
                .param("noisyMessages", MessageCounts.NOISY_MESSAGES)
                .param("noisyOneIn", MessageCounts.NOISY_ONE_IN)
                .query((row, n) -> depth(row, Objects.requireNonNull(keys.get(row.getLong(1)))))
                .list();
    }

    @Override
    public List<Move> moves() {
        return jdbc.sql(MOVES)
                .query((row, n) -> new Move(row.getLong(1), row.getLong(2), row.getLong(3)))
                .list();
    }

    private static Depth depth(ResultSet row, QueueKey key) throws SQLException {
        Long byOwnClock = row.getObject(8, Long.class);
        Long oldestId = row.getObject(6, Long.class);
        long oldestSentAt = byOwnClock != null ? byOwnClock : oldestId == null ? -1 : UniqueIds.millisOf(oldestId);
        return new Depth(
                row.getLong(1),
                key,
                row.getLong(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                row.getLong(7),
                row.getLong(9),
                oldestSentAt);
    }
}
