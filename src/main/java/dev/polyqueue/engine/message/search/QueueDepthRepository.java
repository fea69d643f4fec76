package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.message.search.QueueDepths.Move;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Counts the messages in the tables. */
@Repository
class QueueDepthRepository {

    private static final String CONSUMER_GROUPS = """
            SELECT queue.id AS queue_id, queue.provider, queue.account, queue.region, queue.name,
                   queue.kind = 'FIFO' AS fifo, consumer_group.consumer_group_id,
                   consumer_group.dead_letters_of IS NOT NULL AS dead_letters,
                   coalesce(consumer_group.dead_letters_of, consumer_group.name) AS owner
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            """;

    /**
     * Counts the messages of each consumer group. A dead-letter group's count as dead letters, whatever their state.
     *
     * <p>A standard queue is counted from the index alone. The age of its oldest message then comes from the lowest ID,
     * which contains the real time of sending. Rows are read in two cases only: for the oldest message of an account
     * with its own clock, and for the noisy message groups of a fair queue that has enough messages in flight.
     */
    private static final String DEPTHS = MessageSql.expand("""
            SELECT counted.queue, counted.consumer_group_id,
                   coalesce(sum(counts.visible) FILTER (WHERE NOT counted.dead_letters), 0) AS visible,
                   coalesce(sum(counts.in_flight) FILTER (WHERE NOT counted.dead_letters), 0) AS in_flight,
                   coalesce(sum(counts.delayed) FILTER (WHERE NOT counted.dead_letters), 0) AS delayed,
                   coalesce(sum(counts.visible + counts.in_flight + counts.delayed)
                              FILTER (WHERE counted.dead_letters), 0) AS dead_letters,
                   min(counts.oldest) AS oldest_id,
                   sum(counts.blocked) FILTER (WHERE NOT counted.dead_letters) AS blocked_groups,
                   min(CASE WHEN counted.own_clock THEN :now - counted.now + least(
                     (SELECT min(sent_at) FROM delivery
                      WHERE ${inShard(queue_id)} AND consumer_group_id = counted.consumer_group_id),
                     (SELECT min(sent_at) FROM fifo_delivery
                      WHERE ${inShard(queue_id)} AND consumer_group_id = counted.consumer_group_id)) END)
                     AS oldest_by_own_clock,
                   sum(CASE WHEN counted.fair AND counts.in_flight >= :noisyMessages THEN (
                     SELECT count(*) FROM (
                       SELECT FROM delivery
                       WHERE ${inShard(queue_id)} AND consumer_group_id = counted.consumer_group_id
                         AND bucket = ${groupedReceivedBucket} AND visible_at > counted.now
                       GROUP BY message_group_hash
                       HAVING count(*) >= :noisyMessages AND count(*) * :noisyOneIn > counts.in_flight) AS noisy) END)
                     AS noisy_groups
            FROM unnest(:queue::int8[], :consumerGroupId::int4[], :deadLetters::bool[], :fifo::bool[], :fair::bool[],
                        :ownClock::bool[], :time::int8[])
                 AS counted(queue, consumer_group_id, dead_letters, fifo, fair, own_clock, now)
            CROSS JOIN LATERAL (
              SELECT count(*) FILTER (WHERE visible_at <= counted.now) AS visible,
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count > 0) AS in_flight,
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count = 0) AS delayed,
                     min(id) AS oldest, 0 AS blocked
              FROM delivery
              WHERE ${inShard(queue_id)} AND NOT counted.fifo AND consumer_group_id = counted.consumer_group_id
              UNION ALL
              SELECT count(*) FILTER (WHERE visible_at <= counted.now),
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count > 0),
                     count(*) FILTER (WHERE visible_at > counted.now AND receive_count = 0), min(id),
                     (SELECT count(*) FROM fifo_message_group
                      WHERE ${inShard(queue_id)} AND counted.fifo AND consumer_group_id = counted.consumer_group_id
                        AND ready_at > counted.now AND ${hasMessages(ready_at)})
              FROM fifo_delivery
              WHERE ${inShard(queue_id)} AND counted.fifo AND consumer_group_id = counted.consumer_group_id) AS counts
            GROUP BY counted.queue, counted.consumer_group_id
            """);

    private static final String MOVES =
            "SELECT queue_id, moved, to_move FROM move_task WHERE status IN ('RUNNING', 'CANCELLING')";

    /**
     * A consumer group, with the facts about its queue that the count needs.
     *
     * @param owner its name or, for a dead-letter group, that of the group that it belongs to
     */
    private record Counted(
            long queueId, QueueKey key, boolean fifo, int consumerGroupId, boolean deadLetters, String owner) {

        static Counted read(ResultSet row, int number) throws SQLException {
            QueueKey key = new QueueKey(
                    Provider.valueOf(row.getString("provider")),
                    row.getString("account"),
                    row.getString("region"),
                    row.getString("name"));
            return new Counted(
                    row.getLong("queue_id"),
                    key,
                    row.getBoolean("fifo"),
                    row.getInt("consumer_group_id"),
                    row.getBoolean("dead_letters"),
                    row.getString("owner"));
        }
    }

    private record Share(Counted group, Depth depth) {

        Depth forOwner() {
            return group.deadLetters()
                    ? new Depth(depth.queueId(), depth.key(), 0, 0, 0, depth.deadLetters(), 0, 0, -1, Map.of())
                    : depth;
        }
    }

    private final ClockRegistry clocks;
    private final JdbcClient jdbc;
    private final ShardRunner shardRunner;

    QueueDepthRepository(JdbcClient jdbc, ShardRunner shardRunner, ClockRegistry clocks) {
        this.clocks = clocks;
        this.jdbc = jdbc;
        this.shardRunner = shardRunner;
    }

    List<Depth> depths() {
        List<Counted> all = jdbc.sql(CONSUMER_GROUPS).query(Counted::read).list();
        Times times = clocks.times();
        return shardRunner.split(all, Counted::queueId).stream()
                .flatMap(shard -> depths(shard, times).stream())
                .toList();
    }

    private List<Depth> depths(Shard<Counted> shard, Times times) {
        List<Counted> rows = shard.rows();
        Map<Integer, Counted> groups = rows.stream().collect(toMap(Counted::consumerGroupId, group -> group));
        List<Share> shares = shard.sql(jdbc, DEPTHS)
                .param("queue", longs(rows, Counted::queueId))
                .param("consumerGroupId", ints(rows, Counted::consumerGroupId))
                .param("deadLetters", booleans(rows, Counted::deadLetters))
                .param("fifo", booleans(rows, Counted::fifo))
                .param("fair", booleans(rows, each -> each.key().provider() == Provider.AWS))
                .param(
                        "ownClock",
                        booleans(
                                rows, each -> times.own().containsKey(each.key().account())))
                .param("time", longs(rows, each -> times.of(each.key().account())))
                .param("now", times.service())
                .param("noisyMessages", MessageCounts.NOISY_MESSAGES)
                .param("noisyOneIn", MessageCounts.NOISY_ONE_IN)
                .query((row, _) -> {
                    Counted group = Objects.requireNonNull(groups.get(row.getInt("consumer_group_id")));
                    return new Share(group, depth(row, group.key()));
                })
                .list();
        return shares.stream().collect(groupingBy(share -> share.group().queueId())).values().stream()
                .map(QueueDepthRepository::sum)
                .toList();
    }

    private static Depth sum(List<Share> ofQueue) {
        Map<String, Depth> byOwner =
                ofQueue.stream().collect(toMap(share -> share.group().owner(), Share::forOwner, Depth::plus));
        return ofQueue.stream()
                .map(Share::depth)
                .reduce(Depth::plus)
                .orElseThrow()
                .with(byOwner);
    }

    List<Move> moves() {
        return jdbc.sql(MOVES)
                .query((row, _) -> new Move(row.getLong("queue_id"), row.getLong("moved"), row.getLong("to_move")))
                .list();
    }

    private static Depth depth(ResultSet row, QueueKey key) throws SQLException {
        Long byOwnClock = row.getObject("oldest_by_own_clock", Long.class);
        Long oldestId = row.getObject("oldest_id", Long.class);
        long oldestSentAt =
                byOwnClock != null ? byOwnClock : oldestId == null ? -1 : UniqueIdGenerator.millisOf(oldestId);
        return new Depth(
                row.getLong("queue"),
                key,
                row.getLong("visible"),
                row.getLong("in_flight"),
                row.getLong("delayed"),
                row.getLong("dead_letters"),
                row.getLong("blocked_groups"),
                row.getLong("noisy_groups"),
                oldestSentAt,
                Map.of());
    }
}
