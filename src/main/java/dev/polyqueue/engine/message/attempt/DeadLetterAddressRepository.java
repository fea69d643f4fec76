package dev.polyqueue.engine.message.attempt;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Remembers where dead letters went. A receipt cannot tell: the move changes the message's position, can raise its
 * sequence number, and in MNS gives it a new ID.
 */
@Repository
public class DeadLetterAddressRepository {

    /** Twice the longest visibility timeout. */
    private static final Duration KEPT = Duration.ofHours(24);

    /** An OCI message keeps its ID in a redrive, and so can leave the same consumer group again. */
    private static final String SAVE = """
            INSERT INTO dead_letter_address (queue_id, consumer_group_id, message_group, id, expires_at,
                                             target_queue_id, target_consumer_group_id, target_message_group,
                                             target_id, target_bucket, target_visible_at)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:messageGroup::text[]), unnest(:id::int8[]),
                    :expiresAt, unnest(:toQueueId::int8[]), unnest(:toConsumerGroupId::int4[]),
                    unnest(:toMessageGroup::text[]), unnest(:toId::int8[]), unnest(:toBucket::int4[]),
                    unnest(:toVisibleAt::int8[]))
            ON CONFLICT (consumer_group_id, message_group, id, queue_id) DO UPDATE
              SET expires_at = EXCLUDED.expires_at, target_queue_id = EXCLUDED.target_queue_id,
                  target_consumer_group_id = EXCLUDED.target_consumer_group_id,
                  target_message_group = EXCLUDED.target_message_group, target_id = EXCLUDED.target_id,
                  target_bucket = EXCLUDED.target_bucket, target_visible_at = EXCLUDED.target_visible_at
            """;

    private static final String FIND = MessageSql.expand("""
            SELECT source.number, found.*
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :id::int8[])
                 WITH ORDINALITY AS source(queue_id, consumer_group_id, message_group, id, number)
            CROSS JOIN LATERAL (
              SELECT target_queue_id, target_consumer_group_id, target_message_group, target_id, target_bucket,
                     target_visible_at
              FROM dead_letter_address
              WHERE ${inPartition(queue_id)} AND queue_id = source.queue_id
                AND consumer_group_id = source.consumer_group_id AND message_group = source.message_group
                AND id = source.id
              LIMIT 1) AS found
            """);

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final ClockRegistry clocks;

    DeadLetterAddressRepository(JdbcClient jdbc, Distribution distribution, ClockRegistry clocks) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.clocks = clocks;
    }

    /** @param moves the dead letters' new addresses, by their former ones */
    public void save(Map<MessageAddress, MessageAddress> moves) {
        for (QueuePartition<MessageAddress> part : distribution.split(moves.keySet(), MessageAddress::queueId)) {
            List<MessageAddress> from = part.rows();
            List<MessageAddress> to = from.stream()
                    .map(each -> Objects.requireNonNull(moves.get(each)))
                    .toList();
            part.insert(jdbc, SAVE, longs(from, MessageAddress::queueId))
                    .param("consumerGroupId", ints(from, MessageAddress::consumerGroupId))
                    .param("messageGroup", texts(from, MessageAddress::messageGroup))
                    .param("id", longs(from, MessageAddress::id))
                    .param("expiresAt", clocks.service().now() + KEPT.toMillis())
                    .param("toQueueId", longs(to, MessageAddress::queueId))
                    .param("toConsumerGroupId", ints(to, MessageAddress::consumerGroupId))
                    .param("toMessageGroup", texts(to, MessageAddress::messageGroup))
                    .param("toId", longs(to, MessageAddress::id))
                    .param("toBucket", ints(to, MessageAddress::bucket))
                    .param("toVisibleAt", longs(to, MessageAddress::visibleAt))
                    .update();
        }
    }

    /** Returns where messages arrived as dead letters, by their former addresses. Omits Citus workers that are down. */
    Map<MessageAddress, MessageAddress> find(Collection<MessageAddress> former) {
        Map<MessageAddress, MessageAddress> found = new HashMap<>();
        for (QueuePartition<MessageAddress> part : distribution.split(former, MessageAddress::queueId)) {
            List<MessageAddress> from = part.rows();
            part.sql(jdbc, FIND)
                    .param("queueIds", longs(from, MessageAddress::queueId))
                    .param("consumerGroupId", ints(from, MessageAddress::consumerGroupId))
                    .param("messageGroup", texts(from, MessageAddress::messageGroup))
                    .param("id", longs(from, MessageAddress::id))
                    .query(row -> {
                        found.put(
                                from.get(row.getInt("number") - 1),
                                new MessageAddress(
                                        row.getLong("target_queue_id"),
                                        row.getInt("target_consumer_group_id"),
                                        row.getString("target_message_group"),
                                        row.getLong("target_id"),
                                        row.getInt("target_bucket"),
                                        row.getLong("target_visible_at")));
                    });
        }
        found.values().removeIf(address -> !distribution.isReachable(address.queueId()));
        return found;
    }
}
