package dev.polyqueue.engine.message.archive;

import dev.polyqueue.engine.message.store.MessageSql;
import java.util.Map;
import org.springframework.util.Assert;

/**
 * Turns a statement that deletes messages into one that also archives them. The original must delete them in a
 * {@code WITH} query named {@code gone}, which returns whole rows, and end with a <code>${finalSelect}</code>.
 * {@link Archiving} chooses between the two, so queues without an archive pay nothing.
 */
public final class ArchiveSql {

    /** Roughly what PostgreSQL stores for an archived message besides its content, including the index entry. */
    static final int ROW_BYTES = 200;

    /**
     * An expired message has finished when its removal was due, however late that runs, but not before the queue got
     * its settings. An earlier time could date a dead letter, or a backlog after a shorter retention, beyond the
     * archive's period.
     */
    private static final String ARCHIVE_GONE = """
            ,
            archived AS (
              INSERT INTO archived_message (queue_id, archive_id, finished_at, id, outcome, sent_at, first_received_at,
                                            receive_count, source, bucket, channel, message_group, sequence,
                                            attributes, body, attempts, bytes, replays, replay_removed)
              SELECT gone.queue_id, archive.id,
                     least(archive.now, CASE WHEN :outcome::text = 'EXPIRED'
                                             THEN greatest(greatest(gone.sent_at, gone.visible_at) + archive.retention,
                                                           archive.modified_at) END),
                     gone.id, :outcome::text, gone.sent_at, gone.first_received_at, gone.receive_count, gone.source,
                     ${order}, content.attributes, content.body, gone.attempts,
                     ${rowBytes} + ${bytesOf(content)} + coalesce(octet_length(gone.attempts), 0), 0, NULL::bool
              FROM gone
              JOIN unnest(:archivedGroupId::int4[], :archiveId::int4[], :archiveNow::int8[], :archiveRetention::int8[],
                          :archiveModifiedAt::int8[])
                AS archive(consumer_group_id, id, now, retention, modified_at)
                ON archive.consumer_group_id = gone.consumer_group_id
              ${content}
              RETURNING queue_id, archive_id, bytes),
            counted AS (
              INSERT INTO archive_usage (queue_id, archive_id, entry, messages, bytes, period_ms, evicted_until,
                                         dropped_from, dropped_until)
              SELECT queue_id, archive_id, :usageEntry::int8, count(*), sum(bytes)::int8,
                     (:archivePeriod::int8[])[array_position(:archiveId::int4[], archive_id)], 0::int8, 0::int8, 0::int8
              FROM archived GROUP BY queue_id, archive_id)""";

    /** Undoes the move to another bucket that an SQS message's first receive makes. */
    private static final String STANDARD_ORDER = """
            CASE WHEN gone.channel IS NULL AND gone.bucket = ${receivedBucket} THEN ${defaultBucket}
                 WHEN gone.channel IS NULL AND gone.bucket = ${groupedReceivedBucket} THEN ${groupedBucket}
                 ELSE gone.bucket END, gone.channel, NULL::text, 0::int8""";

    private static final String SHARED_CONTENT = """
            LEFT JOIN LATERAL (
                SELECT attributes, body FROM payload
                WHERE gone.body IS NULL AND %s AND queue_id = gone.queue_id AND id = gone.id
                LIMIT 1) AS shared ON true
              CROSS JOIN LATERAL (
                SELECT coalesce(gone.attributes, shared.attributes) AS attributes,
                       coalesce(gone.body, shared.body, '') AS body) AS content""";

    /** The first column of a result, which has a pair of an ID and a number of messages for each consumer group. */
    private static final String GONE_BY_GROUP = """
            ARRAY(SELECT ARRAY[consumer_group_id, count(*)::int4] FROM gone GROUP BY consumer_group_id)
              AS gone_by_group,
            """;

    private ArchiveSql() {}

    /** Makes the original statement also report whose messages it has deleted. */
    static String counting(String deletion) {
        return replaceFinalSelect(deletion, "SELECT " + GONE_BY_GROUP);
    }

    /** For a statement on {@code delivery} that serves a {@code QueuePartition}. */
    public static String standard(String deletion) {
        return standard(deletion, "${inPartition(queue_id)}");
    }

    /** For a statement on {@code delivery} that serves a {@code Shard}. */
    public static String standardInShard(String deletion) {
        return standard(deletion, "${inShard(queue_id)}");
    }

    /** For a statement on {@code fifo_delivery}. */
    public static String fifo(String deletion) {
        return withArchive(
                deletion,
                "${defaultBucket}, NULL::text, gone.message_group, gone.sequence",
                "CROSS JOIN LATERAL (SELECT gone.attributes, gone.body) AS content");
    }

    private static String standard(String deletion, String scope) {
        return withArchive(deletion, STANDARD_ORDER, SHARED_CONTENT.formatted(scope));
    }

    private static String withArchive(String deletion, String order, String content) {
        String archive =
                MessageSql.expand(ARCHIVE_GONE, Map.of("order", order, "content", content, "rowBytes", ROW_BYTES));
        return replaceFinalSelect(deletion, archive + " SELECT");
    }

    private static String replaceFinalSelect(String deletion, String replacement) {
        Assert.isTrue(deletion.contains(MessageSql.FINAL_SELECT), "A deletion needs ${finalSelect}");
        return deletion.replace(MessageSql.FINAL_SELECT, replacement);
    }
}
