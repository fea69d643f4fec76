package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;

import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.Queue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Tells which of many consumer groups have any message, with one statement for each shard. */
@Repository
class MessagePresenceRepository {

    /** Reads the first index entry of each consumer group. With {@code EXISTS}, PostgreSQL might hash a whole table. */
    private static final String WITH_MESSAGES = MessageSql.expand("""
            SELECT wanted.consumer_group_id
            FROM unnest(:consumerGroupId::int4[], :fifo::bool[]) AS wanted(consumer_group_id, fifo)
            CROSS JOIN LATERAL (
              (SELECT bucket FROM delivery
               WHERE ${inShard(queue_id)} AND NOT wanted.fifo AND consumer_group_id = wanted.consumer_group_id
               ORDER BY bucket LIMIT 1)
              UNION ALL
              (SELECT 0 FROM fifo_delivery
               WHERE ${inShard(queue_id)} AND wanted.fifo AND consumer_group_id = wanted.consumer_group_id
               ORDER BY message_group LIMIT 1)) AS first
            """);

    private record Group(Queue queue, int id) {}

    private final JdbcClient jdbc;
    private final ShardRunner shards;

    MessagePresenceRepository(JdbcClient jdbc, ShardRunner shards) {
        this.jdbc = jdbc;
        this.shards = shards;
    }

    Set<Integer> groupsWithMessages(List<Queue> queues) {
        List<Group> groups = queues.stream()
                .flatMap(queue -> queue.allConsumerGroups().stream().map(group -> new Group(queue, group.id())))
                .toList();
        Set<Integer> found = new HashSet<>();
        shards.split(groups, group -> group.queue().id())
                .forEach(shard -> found.addAll(shard.sql(jdbc, WITH_MESSAGES)
                        .param("consumerGroupId", ints(shard.rows(), Group::id))
                        .param(
                                "fifo",
                                booleans(shard.rows(), group -> group.queue().isFifo()))
                        .query((row, _) -> row.getInt("consumer_group_id"))
                        .list()));
        return found;
    }
}
