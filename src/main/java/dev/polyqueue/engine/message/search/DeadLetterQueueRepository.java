package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.store.MessageSql;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Finds out which queues are dead-letter queues. OCI has dead-letter groups instead. */
@Repository
class DeadLetterQueueRepository {

    /** Tells for each queue whether a queue or a subscription names it as its dead-letter queue. */
    private static final String CANDIDATES = """
            SELECT queue.id, consumer_group.consumer_group_id,
                   (queue.provider, queue.account, queue.region, queue.name COLLATE "default") IN (
                     SELECT provider, account, region, dead_letter_queue FROM queue WHERE dead_letter_queue IS NOT NULL
                     UNION ALL
                     SELECT provider, coalesce(dead_letter_account, account), coalesce(dead_letter_region, region),
                            dead_letter_queue
                     FROM subscription JOIN topic ON topic.id = topic_id WHERE dead_letter_queue IS NOT NULL) AS named
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE queue.id = ANY (:queueIds::int8[]) AND queue.provider <> 'OCI'
            """;

    /** Dead letters outlast their source queue and its redrive policy. */
    private static final String BEGIN_WITH_DEAD_LETTER = MessageSql.expand("""
            SELECT candidate.queue FROM unnest(:queue::int8[], :consumerGroupId::int4[]) AS candidate(queue, id)
            CROSS JOIN LATERAL (
              (SELECT source FROM delivery WHERE ${inShard(queue_id)} AND consumer_group_id = candidate.id
               ORDER BY bucket, visible_at LIMIT 1)
              UNION ALL
              (SELECT source FROM fifo_delivery WHERE ${inShard(queue_id)} AND consumer_group_id = candidate.id
               ORDER BY message_group, sequence LIMIT 1)) AS first
            WHERE first.source IS NOT NULL
            """);

    private record Candidate(long queueId, int consumerGroupId, boolean named) {}

    private final JdbcClient jdbc;
    private final ShardRunner shardRunner;

    DeadLetterQueueRepository(JdbcClient jdbc, ShardRunner shardRunner) {
        this.jdbc = jdbc;
        this.shardRunner = shardRunner;
    }

    /** See {@link QueueDepths#deadLetterQueues}. */
    Set<Long> among(List<Long> queueIds) {
        List<Candidate> all = jdbc.sql(CANDIDATES)
                .param("queueIds", longs(queueIds, Long::longValue))
                .query((row, _) ->
                        new Candidate(row.getLong("id"), row.getInt("consumer_group_id"), row.getBoolean("named")))
                .list();
        Set<Long> found = new HashSet<>();
        all.stream().filter(Candidate::named).forEach(named -> found.add(named.queueId()));
        List<Candidate> others = all.stream().filter(each -> !each.named()).toList();
        for (Shard<Candidate> shard : shardRunner.split(others, Candidate::queueId)) {
            found.addAll(shard.sql(jdbc, BEGIN_WITH_DEAD_LETTER)
                    .param("queue", longs(shard.rows(), Candidate::queueId))
                    .param("consumerGroupId", ints(shard.rows(), Candidate::consumerGroupId))
                    .query((row, _) -> row.getLong("queue"))
                    .list());
        }
        return found;
    }
}
