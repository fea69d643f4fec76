package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Finds the rows that a message and its replays have in an archive. They share their origin: the first one's ID. */
@Repository
public class ArchiveOriginRepository {

    /** The conditions of the indexes {@code archived_message_replayed} and {@code archived_message_origin}. */
    private static final Map<String, String> INDEXED = Map.of(
            "hasId", """
            ${inPartition(queue_id)} AND archive_id + 0 = :archiveId AND id = %s
            AND greatest(replays, position(${replayName} IN attributes)) > 0""",
            "mayRepeat", """
            ${inPartition(queue_id)} AND archive_id + 0 = :archiveId AND ${apparentOrigin(attributes)} = %s::text
            AND ${mayBeReplay(attributes)}""");

    private static final String COPIES = MessageSql.expand("""
            SELECT origin.id AS origin_id, found.finished_at, found.id,
                   found.outcome = 'REMOVED' OR found.replay_removed IS TRUE AS removed
            FROM unnest(:id::int8[]) AS origin(id)
            CROSS JOIN LATERAL (
              SELECT finished_at, id, outcome, replay_removed FROM archived_message WHERE ${hasId(origin.id)}
              UNION ALL
              SELECT finished_at, id, outcome, replay_removed FROM archived_message
              WHERE ${mayRepeat(origin.id)} AND ${replayOf(attributes)} IS NOT NULL
              OFFSET 0) AS found
            ORDER BY found.id
            """, INDEXED);

    private static final String ORIGINS = MessageSql.expand("""
            SELECT found.origin FROM unnest(:id::int8[]) AS wanted(id)
            CROSS JOIN LATERAL (
              SELECT ${replayOf(attributes)} AS origin FROM archived_message WHERE ${hasId(wanted.id)} LIMIT 1) AS found
            WHERE found.origin IS NOT NULL
            """, INDEXED);

    private static final String MARK_REMOVED = MessageSql.expand("""
            UPDATE archived_message SET replay_removed = true WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
              SELECT found.row_id FROM unnest(:id::int8[]) AS wanted(id)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM archived_message WHERE ${hasId(wanted.id)} LIMIT 1) AS found))
            """, INDEXED);

    /**
     * A row of a message or of one of its replays.
     *
     * @param removed whether an operator has removed it, or a later replay that has no row here
     */
    public record Copy(long originId, ArchiveKey key, boolean removed) {}

    private final JdbcClient jdbc;

    ArchiveOriginRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The origins' rows, in their order of sending. Leaves out the messages that were never replayed. */
    public List<Copy> copies(Queue queue, ConsumerGroup group, Collection<Long> originIds) {
        return sql(COPIES, queue, group, originIds)
                .query((row, _) -> new Copy(
                        row.getLong("origin_id"),
                        new ArchiveKey(row.getLong("finished_at"), row.getLong("id")),
                        row.getBoolean("removed")))
                .list();
    }

    /** Those of the origins whose latest replay an operator has removed. */
    public Set<Long> removed(Queue queue, ConsumerGroup group, Collection<Long> originIds) {
        return latest(queue, group, originIds).stream()
                .filter(Copy::removed)
                .map(Copy::originId)
                .collect(Collectors.toSet());
    }

    /** Records that an operator has removed replays. Writes nothing for those that this archive has just taken. */
    public void markRemoved(Queue queue, ConsumerGroup group, Collection<Long> originIds) {
        List<Long> unmarked = latest(queue, group, originIds).stream()
                .filter(copy -> !copy.removed())
                .map(copy -> copy.key().id())
                .toList();
        if (!unmarked.isEmpty()) {
            sql(MARK_REMOVED, queue, group, unmarked).update();
        }
    }

    private Collection<Copy> latest(Queue queue, ConsumerGroup group, Collection<Long> originIds) {
        return copies(queue, group, originIds).stream()
                .collect(Collectors.toMap(Copy::originId, copy -> copy, (_, later) -> later))
                .values();
    }

    /** The origins of those of the messages that are archived replays. */
    public List<Long> originsOf(Queue queue, ConsumerGroup group, Collection<Long> ids) {
        return sql(ORIGINS, queue, group, ids)
                .query((row, _) ->
                        PackedAttributes.replayOrigin(row.getString("origin")).id())
                .list();
    }

    private StatementSpec sql(String statement, Queue queue, ConsumerGroup group, Collection<Long> ids) {
        return QueuePartition.of(queue.id(), List.of())
                .sql(jdbc, statement)
                .param("archiveId", group.archiveId())
                .param("id", longs(ids, Long::longValue));
    }
}
