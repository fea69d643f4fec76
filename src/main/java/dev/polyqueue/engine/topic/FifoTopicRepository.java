package dev.polyqueue.engine.topic;

import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.Shard;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Stores the sequence numbers and deduplication IDs of FIFO topics. Uses SQL because they are written together with
 * messages.
 */
@Repository
public class FifoTopicRepository {

    /**
     * A condition that is true for every deduplication ID. It is the predicate of the partial index
     * {@code topic_deduplication_expiry}, so PostgreSQL uses that index only for statements that include it. A lookup
     * of a single ID leaves it out, because through that index it would read all of the topic's IDs.
     */
    public static final String USE_EXPIRY_INDEX = "expires_at > 0";

    /**
     * Advances the topic's sequence by {@code :count}, or to {@code :atLeast} if that is higher, and returns the last
     * number taken. Creates the row if there is none. The row lock makes publishers to a topic run one after another.
     */
    private static final String TAKE_SEQUENCES = """
            INSERT INTO topic_sequence AS known (topic_id, last_sequence) VALUES (:topicId, :atLeast)
            ON CONFLICT (topic_id) DO UPDATE SET last_sequence = greatest(known.last_sequence + :count, EXCLUDED.last_sequence)
            RETURNING last_sequence
            """;

    /** Looks up each given deduplication ID. {@code LATERAL ... LIMIT 1} forces one primary key lookup per ID. */
    private static final String FIND = """
            SELECT wanted.scope, wanted.deduplication, original.publication_id, original.sequence, original.expires_at
            FROM unnest(:scope::text[], :deduplication::text[]) AS wanted(scope, deduplication)
            CROSS JOIN LATERAL (
              SELECT publication_id, sequence, expires_at FROM topic_deduplication
              WHERE deduplication = wanted.deduplication AND scope = wanted.scope AND topic_id = :topicId
              LIMIT 1) AS original
            """;

    /** Inserts deduplication IDs. An expired ID may still have its row, which is then overwritten. */
    private static final String STORE_IDS = """
            INSERT INTO topic_deduplication (topic_id, scope, deduplication, publication_id, sequence, expires_at)
            VALUES (:topicId, unnest(:scope::text[]), unnest(:deduplication::text[]), unnest(:publicationId::int8[]),
                    unnest(:sequence::int8[]), unnest(:expiresAt::int8[]))
            ON CONFLICT (deduplication, scope, topic_id) DO UPDATE
              SET publication_id = EXCLUDED.publication_id, sequence = EXCLUDED.sequence, expires_at = EXCLUDED.expires_at
            """;

    private static final String SEQUENCES = "SELECT topic_id, last_sequence FROM topic_sequence";

    /**
     * Deletes up to {@code :limit} of a topic's expired deduplication IDs, oldest first, skipping locked rows. DELETE
     * has no LIMIT, so a subquery selects the rows by {@code ctid}, their physical position.
     */
    private static final String DELETE_EXPIRED = CitusSql.expand("""
            DELETE FROM topic_deduplication WHERE ${inShard(topic_id)} AND ctid = ANY (ARRAY(
              SELECT ctid FROM topic_deduplication WHERE topic_id = :queueId AND %s AND expires_at <= :until
              ORDER BY expires_at LIMIT :limit FOR UPDATE SKIP LOCKED))
            """.formatted(USE_EXPIRY_INDEX));

    private static final String DELETE_SEQUENCE = """
            DELETE FROM topic_sequence WHERE topic_id = :topicId AND last_sequence = :last
              AND NOT EXISTS (SELECT 1 FROM topic_deduplication WHERE topic_id = :topicId AND %s)
            """.formatted(USE_EXPIRY_INDEX);

    /**
     * The message that first used a deduplication ID.
     *
     * @param expiresAt when the ID can be used again, in epoch milliseconds
     */
    record Original(DeduplicationId deduplicationId, Published published, long expiresAt) {}

    /** The last sequence number that a topic has assigned. */
    record Sequence(long topicId, long last) {}

    private final JdbcClient jdbc;

    FifoTopicRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Takes consecutive sequence numbers, and returns the first. Locks the topic against other publishers until the
     * transaction ends.
     *
     * @param atLeast the lowest number to return
     */
    long takeSequences(long topicId, int count, long atLeast) {
        long last = jdbc.sql(TAKE_SEQUENCES)
                .param("topicId", topicId)
                .param("count", count)
                .param("atLeast", atLeast + count - 1)
                .query(Long.class)
                .single();
        return last - count + 1;
    }

    /** Finds the messages that first used the deduplication IDs, including IDs that have expired. */
    List<Original> find(long topicId, List<DeduplicationId> ids) {
        return jdbc.sql(FIND)
                .param("topicId", topicId)
                .param("scope", texts(ids, DeduplicationId::scope))
                .param("deduplication", texts(ids, DeduplicationId::id))
                .query((row, _) -> original(row))
                .list();
    }

    private static Original original(ResultSet row) throws SQLException {
        return new Original(
                new DeduplicationId(row.getString("scope"), row.getString("deduplication")),
                new Published(row.getLong("publication_id"), row.getLong("sequence")),
                row.getLong("expires_at"));
    }

    /** Stores deduplication IDs, which must be distinct. */
    void storeIds(long topicId, List<Original> originals) {
        jdbc.sql(STORE_IDS)
                .param("topicId", topicId)
                .param("scope", texts(originals, each -> each.deduplicationId().scope()))
                .param(
                        "deduplication",
                        texts(originals, each -> each.deduplicationId().id()))
                .param(
                        "publicationId",
                        longs(originals, each -> each.published().id()))
                .param("sequence", longs(originals, each -> each.published().sequence()))
                .param("expiresAt", longs(originals, Original::expiresAt))
                .update();
    }

    /** Lists the sequences of all recently used topics, including deleted ones. Queries every shard. */
    List<Sequence> sequences() {
        return jdbc.sql(SEQUENCES)
                .query((row, _) -> new Sequence(row.getLong("topic_id"), row.getLong("last_sequence")))
                .list();
    }

    /**
     * Deletes a limited number of IDs that have expired by the given time in epoch milliseconds, and returns how many.
     */
    int deleteExpired(long topicId, long until, int limit) {
        return Shard.of(topicId, List.of())
                .sql(jdbc, DELETE_EXPIRED)
                .param("until", until)
                .param("limit", limit)
                .update();
    }

    /** Deletes a sequence, unless it has advanced since it was read or its topic still has deduplication IDs. */
    void deleteSequence(Sequence sequence) {
        jdbc.sql(DELETE_SEQUENCE)
                .param("topicId", sequence.topicId())
                .param("last", sequence.last())
                .update();
    }
}
