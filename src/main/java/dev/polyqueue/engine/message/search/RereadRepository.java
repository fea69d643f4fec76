package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Row;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Search;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads the messages at given positions, as a step of a search that everything matches. */
@Repository
class RereadRepository {

    private static final int WHOLE_BODY = 1 << 28;

    /** In a search, {@code :consumerGroupId} is no array. */
    private static final String STANDARD = step("""
            SELECT wanted.number AS ordinal, found.bucket, found.visible_at, found.id, NULL AS message_group,
                   0 AS sequence, content.*
            FROM ${locatedDeliveries}
            CROSS JOIN LATERAL (
              SELECT delivery.receive_count, delivery.first_received_at, delivery.sent_at, delivery.source,
                     delivery.channel, coalesce(delivery.attributes, payload.attributes) AS attributes,
                     coalesce(delivery.body, payload.body) AS body, delivery.attempts
              FROM delivery
              LEFT JOIN payload ON delivery.body IS NULL AND payload.queue_id = :queueId AND payload.id = delivery.id
              WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = found.consumer_group_id
                AND delivery.bucket = found.bucket AND delivery.visible_at = found.visible_at AND delivery.id = found.id
              LIMIT 1) AS content
            ORDER BY wanted.number
            """, "").replace(":consumerGroupId::", ":consumerGroupIds::");

    private static final String FIFO = step("""
            SELECT wanted.ordinal, ${defaultBucket} AS bucket, NULL AS channel, found.*
            FROM unnest(:messageGroup::text[], :sequence::int8[]) WITH ORDINALITY AS wanted(message_group, sequence, ordinal)
            CROSS JOIN LATERAL (
              SELECT * FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = wanted.message_group AND sequence = wanted.sequence
              LIMIT 1) AS found
            ORDER BY wanted.ordinal
            """, "");

    private static final String ARCHIVED = step("""
            SELECT wanted.ordinal, found.finished_at AS visible_at, found.*
            FROM unnest(:finishedAt::int8[], :id::int8[]) WITH ORDINALITY AS wanted(finished_at, id, ordinal)
            CROSS JOIN LATERAL (
              SELECT * FROM archived_message
              WHERE queue_id = :queueId AND archive_id = :archiveId
                AND finished_at = wanted.finished_at AND id = wanted.id
              LIMIT 1) AS found
            ORDER BY wanted.ordinal
            """, ", outcome, replays");

    private final JdbcClient jdbc;
    private final MessageSearchRepository messages;

    RereadRepository(JdbcClient jdbc, MessageSearchRepository messages) {
        this.jdbc = jdbc;
        this.messages = messages;
    }

    private static String step(String rows, String moreColumns) {
        return MessageSearchRepository.step(MessageSql.expand(rows), "true", ", ordinal" + moreColumns);
    }

    /** @param sentAfter leaves out the messages in the queue that were sent at this time or earlier */
    Reread read(
            Queue queue,
            ConsumerGroup group,
            List<MessagePosition> wanted,
            boolean withBodies,
            long now,
            long sentAfter) {
        boolean archived = wanted.getFirst().archived();
        Search all = new Search(queue, group.id(), everything(withBodies), now, archived ? Long.MIN_VALUE : sentAfter);
        StatementSpec select =
                archived ? inArchive(queue, group, Archived.all(wanted)) : inQueue(queue, group, Queued.all(wanted));
        List<Integer> ordinals = new ArrayList<>();
        List<Row> rows = messages.read(select, all, wanted.size(), wanted.size(), (row, number) -> {
            ordinals.add(row.getInt("ordinal"));
            return archived ? ArchiveSearchRepository.found(row, number) : MessageSearchRepository.found(row);
        });
        List<FoundMessage> unreceived = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            MessagePosition selected = wanted.get(ordinals.get(i) - 1);
            if (row.matches() && row.found().position().lastReceive() == selected.lastReceive()) {
                unreceived.add(row.found());
            }
        }
        return new Reread(unreceived, rows.isEmpty() ? wanted.size() : ordinals.getLast());
    }

    private StatementSpec inArchive(Queue queue, ConsumerGroup group, List<Archived> wanted) {
        return QueuePartition.of(queue.id(), wanted)
                .sql(jdbc, ARCHIVED)
                .param("archiveId", group.archiveId())
                .param("finishedAt", longs(wanted, Archived::finishedAt))
                .param("id", longs(wanted, Archived::id));
    }

    private StatementSpec inQueue(Queue queue, ConsumerGroup group, List<Queued> wanted) {
        return QueuePartition.of(queue.id(), wanted)
                .sql(jdbc, queue.isFifo() ? FIFO : STANDARD)
                .param("queueIds", longs(wanted, _ -> queue.id()))
                .param("consumerGroupIds", ints(wanted, _ -> group.id()))
                .param("bucket", ints(wanted, Queued::bucket))
                .param("visibleAt", longs(wanted, Queued::visibleAt))
                .param("id", longs(wanted, Queued::id))
                .param("messageGroup", texts(wanted, Queued::messageGroup))
                .param("sequence", longs(wanted, Queued::sequence));
    }

    private static SearchCriteria everything(boolean withBodies) {
        return new SearchCriteria(
                MessageState.ANY,
                SearchOrder.OLDEST_FIRST,
                "",
                List.of(),
                "",
                "",
                "",
                "",
                0,
                Long.MAX_VALUE,
                ArchiveCriteria.ANY,
                withBodies ? WHOLE_BODY : 0);
    }
}
