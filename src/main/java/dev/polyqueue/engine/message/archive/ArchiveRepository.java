package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.archive.ArchiveGapRecorder.Gap;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Measures archives and deletes from them. {@link ArchiveSql} adds their messages. */
@Repository
public class ArchiveRepository {

    private static final int MAX_PER_STEP = 2_000;

    /** A step ends with the message that reaches this size. */
    private static final long MAX_STEP_BYTES = 16 << 20;

    private static final String ARCHIVES = """
            SELECT queue.id AS queue_id, consumer_group_id, coalesce(archive_id, consumer_group_id) AS archive_id,
                   account, queue.name AS queue_name, consumer_group.name AS group_name, retention_ms,
                   coalesce(archive_ms, :defaultPeriod) AS period,
                   (extract(epoch FROM queue.modified_at) * 1000)::int8 AS modified_at
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            """;

    private static final String ENABLED = ARCHIVES + "WHERE coalesce(archive_ms, :defaultPeriod) > 0";

    private static final String OF_ACCOUNT = ARCHIVES + "WHERE account = :account";

    private static final String OF_QUEUE = ARCHIVES + "WHERE queue.id = :queueId";

    /** <code>${usage}</code>: adds up entries of {@code archive_usage}. */
    private static final Map<String, String> SUM = Map.of("usage", """
            count(*) AS entries, sum(messages) AS messages, sum(bytes) AS bytes, max(period_ms) AS period,
            max(evicted_until) AS evicted_until, min(nullif(dropped_from, 0)) AS dropped_from,
            max(dropped_until) AS dropped_until""");

    private static final String USAGE = MessageSql.expand("""
            SELECT wanted.number, used.*
            FROM unnest(:archiveQueueId::int8[], :archiveId::int4[])
              WITH ORDINALITY AS wanted(queue_id, archive_id, number)
            CROSS JOIN LATERAL (
              SELECT ${usage} FROM archive_usage
              WHERE ${inShard(queue_id)} AND queue_id = wanted.queue_id AND archive_id = wanted.archive_id) AS used
            WHERE used.entries > 0
            """, SUM);

    private static final String TAKE_USAGE = MessageSql.expand("""
            WITH taken AS (
              DELETE FROM archive_usage WHERE queue_id = :queueId AND archive_id = :archiveId RETURNING *)
            SELECT ${usage} FROM taken
            """, SUM);

    private static final String ADD_USAGE = """
            INSERT INTO archive_usage (queue_id, archive_id, entry, messages, bytes, period_ms, evicted_until,
                                       dropped_from, dropped_until)
            VALUES (:queueId, :archiveId, :entry, :messages, :bytes, :period, :evictedUntil, :droppedFrom, :droppedUntil)
            """;

    private static final String USED_IDS = "SELECT DISTINCT archive_id FROM archive_usage WHERE queue_id = :queueId";

    /** Finds the oldest messages of some archives, up to a time for each. */
    private static final String OLDEST = MessageSql.expand("""
            SELECT old.*
            FROM unnest(:archiveId::int4[], :until::int8[]) AS wanted(archive_id, until)
            CROSS JOIN LATERAL (
              SELECT queue_id, archive_id, finished_at, id, bytes FROM archived_message
              WHERE ${inShard(queue_id)} AND archive_id = wanted.archive_id AND finished_at <= wanted.until
              ORDER BY finished_at, id LIMIT :limit) AS old
            ORDER BY old.finished_at, old.id LIMIT :limit
            """);

    private static final String DELETE = """
            DELETE FROM archived_message WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
              SELECT found.row_id
              FROM unnest(:finishedAt::int8[], :id::int8[]) AS key(finished_at, id)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM archived_message
                WHERE queue_id = :queueId AND archive_id = :archiveId AND finished_at = key.finished_at AND id = key.id
                LIMIT 1 FOR UPDATE) AS found))
            RETURNING queue_id, archive_id, finished_at, id, bytes
            """;

    /** Caps the times at that of a clock that was set back. */
    private static final String MOVE_BACK = MessageSql.expand("""
            UPDATE archived_message
            SET finished_at = least(finished_at, :now), sent_at = least(sent_at, :now),
                first_received_at = CASE WHEN first_received_at > :now THEN :now ELSE first_received_at END
            WHERE ${inShard(queue_id)} AND archive_id = ANY (:archiveId::int4[]) AND finished_at > :now;
            UPDATE replay_record SET sent_at = :now
            WHERE ${inShard(queue_id)} AND consumer_group_id = ANY (:archivedGroupId::int4[]) AND sent_at > :now;
            UPDATE archive_usage
            SET evicted_until = least(evicted_until, :now), dropped_from = least(dropped_from, :now),
                dropped_until = least(dropped_until, :now)
            WHERE ${inShard(queue_id)} AND queue_id = ANY (:archiveQueueId::int8[])
              AND greatest(evicted_until, dropped_until) > :now
            """);

    private static final String FILE_BYTES = "SELECT pg_total_relation_size('archived_message')";

    private static final String END_READERS = """
            SELECT count(pg_terminate_backend(pid)) FROM pg_locks JOIN pg_stat_activity AS reader USING (pid)
            WHERE relation = 'archived_message'::regclass AND reader.datname = current_database()
              AND backend_type = 'client backend' AND application_name <> current_setting('application_name')
            """;

    private static final String TRUNCATE = "TRUNCATE archived_message";

    /** @param entries the number of its rows in {@code archive_usage} */
    record UsedArchive(Archive archive, ArchiveUsage stored, int entries) {

        ArchiveUsage usage() {
            return stored.under(archive.period());
        }

        long queueId() {
            return archive.queueId();
        }
    }

    record StoredMessage(long queueId, int archiveId, ArchiveKey key, int bytes) {

        private static StoredMessage read(ResultSet row, int number) throws SQLException {
            return new StoredMessage(
                    row.getLong("queue_id"),
                    row.getInt("archive_id"),
                    new ArchiveKey(row.getLong("finished_at"), row.getLong("id")),
                    row.getInt("bytes"));
        }
    }

    private final JdbcClient jdbc;
    private final ShardRunner shards;
    private final ArchivePolicy policy;

    ArchiveRepository(JdbcClient jdbc, ShardRunner shards, ArchivePolicy policy) {
        this.jdbc = jdbc;
        this.shards = shards;
        this.policy = policy;
    }

    /** For statements that delete the expired messages of any queue. */
    public Archiving ofExpired(ToLongFunction<String> now) {
        return policy.archiving(ArchiveOutcome.EXPIRED, archives(jdbc.sql(ENABLED)).stream(), now);
    }

    /** The archives of all consumer groups, even those that are off. */
    List<Archive> all() {
        return archives(jdbc.sql(ARCHIVES));
    }

    private List<Shard<Archive>> ofAccount(String account) {
        return shards.split(archives(jdbc.sql(OF_ACCOUNT).param("account", account)), Archive::queueId);
    }

    private List<Archive> archives(StatementSpec select) {
        return select.param("defaultPeriod", policy.defaultPeriod().toMillis())
                .query((row, _) -> new Archive(
                        row.getLong("queue_id"),
                        row.getInt("consumer_group_id"),
                        row.getInt("archive_id"),
                        row.getString("account"),
                        row.getString("queue_name"),
                        row.getString("group_name"),
                        row.getLong("retention_ms"),
                        row.getLong("modified_at"),
                        row.getLong("period")))
                .list();
    }

    /** Leaves out the archives that have never had a message. */
    List<UsedArchive> usage(Shard<Archive> shard) {
        return withArchives(USAGE, shard)
                .query((row, _) ->
                        new UsedArchive(shard.rows().get(row.getInt("number") - 1), usage(row), row.getInt("entries")))
                .list();
    }

    private StatementSpec withArchives(String statement, Shard<Archive> shard) {
        return shard.sql(jdbc, statement)
                .param("archiveQueueId", longs(shard.rows(), Archive::queueId))
                .param("archiveId", ints(shard.rows(), Archive::id));
    }

    private static ArchiveUsage usage(ResultSet row) throws SQLException {
        return new ArchiveUsage(
                row.getLong("messages"),
                row.getLong("bytes"),
                row.getLong("period"),
                row.getLong("evicted_until"),
                row.getLong("dropped_from"),
                row.getLong("dropped_until"));
    }

    /** Replaces an archive's entries in {@code archive_usage} with their sum, which also records its period. */
    void merge(Archive archive) {
        ArchiveUsage sum = takeUsage(archive.queueId(), archive.id());
        if (sum.messages() != 0 || sum.evictedUntil() != 0 || sum.droppedUntil() != 0) {
            addUsage(archive.queueId(), archive.id(), sum.under(archive.period()));
        }
    }

    /** Storing a gap twice does no harm. One whose archive is gone is left out, since nothing would delete it. */
    void addGap(Gap gap) {
        archives(jdbc.sql(OF_QUEUE).param("queueId", gap.queueId())).stream()
                .filter(archive -> archive.id() == gap.archiveId())
                .forEach(archive -> addUsage(
                        archive.queueId(),
                        archive.id(),
                        new ArchiveUsage(0, 0, archive.period(), 0, gap.from(), gap.until())));
    }

    private ArchiveUsage takeUsage(long queueId, int archiveId) {
        return jdbc.sql(TAKE_USAGE)
                .param("queueId", queueId)
                .param("archiveId", archiveId)
                .query((row, _) -> usage(row))
                .single();
    }

    private void addUsage(long queueId, int archiveId, ArchiveUsage change) {
        jdbc.sql(ADD_USAGE)
                .param("queueId", queueId)
                .param("archiveId", archiveId)
                .param("entry", ThreadLocalRandom.current().nextLong())
                .param("messages", change.messages())
                .param("bytes", change.bytes())
                .param("period", change.period())
                .param("evictedUntil", change.evictedUntil())
                .param("droppedFrom", change.droppedFrom())
                .param("droppedUntil", change.droppedUntil())
                .update();
    }

    /** The oldest messages of a shard's archives, the oldest first. */
    private <R> List<StoredMessage> oldest(
            Shard<R> shard, ToIntFunction<R> archiveId, ToLongFunction<R> finishedUntil, long limit) {
        return shard.sql(jdbc, OLDEST)
                .param("archiveId", ints(shard.rows(), archiveId))
                .param("until", longs(shard.rows(), finishedUntil))
                .param("limit", (int) Math.min(limit, MAX_PER_STEP))
                .query(StoredMessage::read)
                .list();
    }

    /** The first messages, up to the one that reaches the given size, or a step's. */
    private static List<StoredMessage> first(List<StoredMessage> messages, long wantedBytes) {
        int count = 0;
        for (long bytes = 0; count < messages.size() && bytes < Math.min(wantedBytes, MAX_STEP_BYTES); count++) {
            bytes += messages.get(count).bytes();
        }
        return messages.subList(0, count);
    }

    /** Whether a step has deleted so much that more may be left. */
    static boolean fillsStep(List<StoredMessage> deleted) {
        return deleted.size() >= MAX_PER_STEP || bytes(deleted) >= MAX_STEP_BYTES;
    }

    static long bytes(List<StoredMessage> messages) {
        return messages.stream().mapToLong(StoredMessage::bytes).sum();
    }

    /** Deletes some messages whose period is over, and returns them. */
    List<StoredMessage> deleteExpired(Shard<UsedArchive> shard, ToLongFunction<String> now) {
        List<StoredMessage> expired = oldest(
                shard,
                each -> each.archive().id(),
                each -> now.applyAsLong(each.archive().account()) - each.usage().period(),
                MAX_PER_STEP);
        return delete(first(expired, Long.MAX_VALUE), false);
    }

    /** Deletes some of an account's messages whose period is over at the given time, and returns how many. */
    public int deleteExpired(String account, long now) {
        int deleted = 0;
        for (Shard<Archive> shard : ofAccount(account)) {
            List<UsedArchive> used = usage(shard);
            deleted += used.isEmpty()
                    ? 0
                    : deleteExpired(new Shard<>(used, shard.queueIds()), _ -> now)
                            .size();
        }
        return deleted;
    }

    /** Deletes the oldest messages of a shard's archives, up to the one that frees the bytes, or for one step. */
    List<StoredMessage> evict(Shard<Archive> shard, long bytes) {
        long mostMessages = Math.ceilDiv(bytes, ArchiveSql.ROW_BYTES);
        return delete(first(oldest(shard, Archive::id, _ -> Long.MAX_VALUE, mostMessages), bytes), true);
    }

    /** @param evicted whether the messages are deleted to make room */
    private List<StoredMessage> delete(List<StoredMessage> messages, boolean evicted) {
        List<StoredMessage> deleted = new ArrayList<>();
        for (List<StoredMessage> some : messages.stream()
                .collect(Collectors.groupingBy(StoredMessage::archiveId, TreeMap::new, Collectors.toList()))
                .values()) {
            List<ArchiveKey> keys = some.stream().map(StoredMessage::key).toList();
            deleted.addAll(delete(some.getFirst().queueId(), some.getFirst().archiveId(), keys, evicted));
        }
        return deleted;
    }

    /** Deletes messages from a consumer group's archive, and returns the IDs of those that were there. */
    public Set<Long> delete(Queue queue, ConsumerGroup group, List<ArchiveKey> keys) {
        return delete(queue.id(), group.archiveId(), keys, false).stream()
                .map(message -> message.key().id())
                .collect(Collectors.toSet());
    }

    private List<StoredMessage> delete(long queueId, int archiveId, List<ArchiveKey> keys, boolean evicted) {
        List<StoredMessage> deleted = jdbc.sql(DELETE)
                .param("queueId", queueId)
                .param("archiveId", archiveId)
                .param("finishedAt", longs(keys, ArchiveKey::finishedAt))
                .param("id", longs(keys, ArchiveKey::id))
                .query(StoredMessage::read)
                .list();
        if (!deleted.isEmpty()) {
            long evictedUntil = evicted ? keys.getLast().finishedAt() : 0;
            addUsage(queueId, archiveId, ArchiveUsage.removing(deleted.size(), bytes(deleted), evictedUntil));
        }
        return deleted;
    }

    /** Deletes some rows of a queue's archives whose consumer groups are gone. Returns 0 if none are left. */
    public int deleteOrphans(long queueId) {
        // Read first, so that the archive of a group that is created meanwhile is not among them
        Set<Integer> orphans = new TreeSet<>(jdbc.sql(USED_IDS)
                .param("queueId", queueId)
                .query((row, _) -> row.getInt("archive_id"))
                .list());
        if (!orphans.isEmpty()) {
            archives(jdbc.sql(OF_QUEUE).param("queueId", queueId)).forEach(live -> orphans.remove(live.id()));
        }
        for (int archiveId : orphans) {
            List<StoredMessage> left =
                    oldest(Shard.of(queueId, List.of(archiveId)), id -> id, _ -> Long.MAX_VALUE, MAX_PER_STEP);
            if (!left.isEmpty()) {
                delete(first(left, Long.MAX_VALUE), false);
                return left.size();
            }
            takeUsage(queueId, archiveId);
        }
        return 0;
    }

    /** Adjusts an account's archives after its clock was set back to the given time. */
    public void moveBack(String account, long now) {
        ofAccount(account)
                .forEach(shard -> withArchives(MOVE_BACK, shard)
                        .param("archivedGroupId", ints(shard.rows(), Archive::consumerGroupId))
                        .param("now", now)
                        .update());
    }

    /** The disk space that all archives take. Not for Citus. */
    long fileBytes() {
        return jdbc.sql(FILE_BYTES).query(Long.class).single();
    }

    /** Disconnects the programs, such as a backup, that would delay {@link #truncate}, and returns their number. */
    long endReaders() {
        return jdbc.sql(END_READERS).query(Long.class).single();
    }

    /** Evicts all messages of all archives, and returns their number. Not for Citus. */
    long truncate(ToLongFunction<String> now) {
        jdbc.sql(TRUNCATE).update();
        long evicted = 0;
        for (UsedArchive used : usage(Shard.whole(all()))) {
            ArchiveUsage usage = used.usage();
            if (usage.messages() > 0) {
                long until = now.applyAsLong(used.archive().account());
                addUsage(
                        used.queueId(),
                        used.archive().id(),
                        ArchiveUsage.removing(usage.messages(), usage.bytes(), until));
                evicted += usage.messages();
            }
        }
        return evicted;
    }
}
