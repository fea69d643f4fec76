package dev.polyqueue.engine.topic;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.topic.DuePush.Search;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.NewPush;
import dev.polyqueue.engine.topic.PushChange.Postpone;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Stores published messages and their pushes. Most statements take one array per column, so that a single statement
 * serves several topics.
 *
 * <p>The end of a push's lease is stored in {@code due_at}. A statement that requires the lease therefore matches on
 * {@code due_at}, and skips the push if another server has leased it since.
 *
 * <p>Statements that join a table with a list of keys apply the topic condition to the keys as well. A Citus node
 * estimates that few rows meet that condition, and would otherwise scan all keys for each row of the table.
 */
@Repository
class PushRepository {

    private static final int MAX_PER_STEP = 1_000;
    private static final int MAX_PAGE_BYTES = 256 << 10;

    private static final String INSERT_PUBLICATIONS = """
            INSERT INTO publication (topic_id, id, published_at, expires_at, tag, origin, attributes, body, confirmation)
            VALUES (:rowQueueId, unnest(:id::int8[]), unnest(:publishedAt::int8[]), unnest(:expiresAt::int8[]),
                    unnest(:tag::text[]), unnest(:origin::text[]), unnest(:attributes::bytea[]), unnest(:body::bytea[]),
                    unnest(:confirmation::bool[]))
            """;

    private static final String INSERT_PUSHES = """
            INSERT INTO push (topic_id, publication_id, subscription_id, due_at, failures, processing_failures, last_error)
            VALUES (:rowQueueId, unnest(:publicationId::int8[]), unnest(:subscriptionId::int8[]),
                    unnest(:dueAt::int8[]), unnest(:failures::int4[]), DEFAULT, unnest(:lastError::text[]))
            """;

    private static final String TOPICS = "SELECT id FROM topic";

    private static final String TOPIC_VERSIONS = "SELECT id, version FROM topic WHERE id = ANY (:id::int8[])";

    private static final String NEXT_TOPIC =
            "SELECT topic_id FROM push WHERE topic_id > :after ORDER BY topic_id LIMIT 1";

    /**
     * Lists each subscription that has pushes, with its earliest due time. The recursive query jumps through the index
     * {@code push_due} from one subscription to the next, so its cost does not depend on how many pushes each one has.
     */
    private static final String BACKLOGS = CitusSql.expand("""
            WITH RECURSIVE walk AS (
              (SELECT topic_id, subscription_id, due_at FROM push WHERE ${inShard(topic_id)}
               ORDER BY topic_id, subscription_id, due_at LIMIT 1)
              UNION ALL
              SELECT next.topic_id, next.subscription_id, next.due_at FROM walk CROSS JOIN LATERAL (
                SELECT push.topic_id, push.subscription_id, push.due_at FROM push
                WHERE ${inShard(push.topic_id)}
                  AND (push.topic_id, push.subscription_id) > (walk.topic_id, walk.subscription_id)
                ORDER BY push.topic_id, push.subscription_id, push.due_at LIMIT 1) AS next)
            SELECT topic_id, subscription_id, due_at FROM walk
            """);

    /**
     * Finds the oldest due pushes of each given subscription, up to that subscription's limit, with the size of their
     * messages. PostgreSQL knows the size of a body without reading it. Takes no locks.
     */
    private static final String DUE = CitusSql.expand("""
            SELECT next.topic_id, next.publication_id, next.subscription_id, next.due_at,
                   next.failures, next.processing_failures, next.last_error,
                   (SELECT octet_length(body) + coalesce(octet_length(attributes), 0) FROM publication
                    WHERE ${inShard(topic_id)}
                      AND topic_id = next.topic_id AND id = next.publication_id) AS bytes
            FROM unnest(:topicIds::int8[], :subscriptionId::int8[], :limit::int4[], :now::int8[])
                 AS wanted(topic_id, subscription_id, number, now)
            CROSS JOIN LATERAL (
              SELECT topic_id, publication_id, subscription_id, due_at, failures, processing_failures, last_error
              FROM push
              WHERE ${inShard(topic_id)}
                AND topic_id = wanted.topic_id AND subscription_id = wanted.subscription_id AND due_at <= wanted.now
              ORDER BY due_at, publication_id LIMIT wanted.number) AS next
            ORDER BY next.due_at, next.publication_id
            """);

    /**
     * Leases pushes by moving {@code due_at} to the end of the lease, and returns the ones that it leased. Skips a push
     * that is locked or whose due time has changed since {@link #DUE} read it, because another server is taking it.
     */
    private static final String LEASE = CitusSql.expand("""
            WITH due AS (
              SELECT next.topic_id, next.publication_id, next.subscription_id, wanted.leased_until
              FROM unnest(:topicIds::int8[], :publicationId::int8[], :subscriptionId::int8[], :dueAt::int8[], :leasedUntil::int8[])
                   AS wanted(topic_id, publication_id, subscription_id, due_at, leased_until)
              CROSS JOIN LATERAL (
                SELECT topic_id, publication_id, subscription_id FROM push
                WHERE ${inShard(topic_id)}
                  AND topic_id = wanted.topic_id AND publication_id = wanted.publication_id
                  AND subscription_id = wanted.subscription_id AND due_at = wanted.due_at
                LIMIT 1 FOR UPDATE SKIP LOCKED) AS next)
            UPDATE push SET due_at = due.leased_until
            FROM due
            WHERE ${inShard(push.topic_id)}
              AND ${inShard(due.topic_id)}
              AND push.topic_id = due.topic_id AND push.publication_id = due.publication_id
              AND push.subscription_id = due.subscription_id
            RETURNING push.topic_id, push.publication_id, push.subscription_id, push.due_at
            """);

    /** Reads the given publications. {@code LATERAL ... LIMIT 1} forces one primary key lookup for each. */
    private static final String READ = CitusSql.expand("""
            SELECT message.* FROM unnest(:topicIds::int8[], :publicationId::int8[]) AS wanted(topic_id, publication_id)
            CROSS JOIN LATERAL (
              SELECT id, published_at, expires_at, body, attributes, tag, origin, confirmation FROM publication
              WHERE ${inShard(topic_id)}
                AND topic_id = wanted.topic_id AND id = wanted.publication_id
              LIMIT 1) AS message
            """);

    /** Summarizes each given subscription's pushes, reading only the {@code :limit} that are due first. */
    private static final String WAITING = """
            SELECT wanted.id, count(*) AS pushes, max(waiting.failures) AS failures, min(waiting.due_at) AS due_at
            FROM unnest(:subscriptionId::int8[]) AS wanted(id)
            CROSS JOIN LATERAL (
              SELECT failures, due_at FROM push WHERE topic_id = :topicId AND subscription_id = wanted.id
              ORDER BY due_at, publication_id LIMIT :limit) AS waiting
            GROUP BY wanted.id
            """;

    private static final String COUNT = """
            SELECT topic_id, count(*) AS messages FROM publication
            WHERE topic_id = ANY (:topicIds::int8[]) GROUP BY topic_id
            """;

    /** Deletes the pushes whose lease is still held, and returns those leases. */
    private static final String END = CitusSql.expand("""
            DELETE FROM push
            USING unnest(:topicIds::int8[], :publicationId::int8[], :subscriptionId::int8[], :dueAt::int8[])
                  AS lease(topic_id, publication_id, subscription_id, due_at)
            WHERE ${inShard(push.topic_id)}
              AND ${inShard(lease.topic_id)}
              AND push.topic_id = lease.topic_id AND push.publication_id = lease.publication_id
              AND push.subscription_id = lease.subscription_id AND push.due_at = lease.due_at
            RETURNING push.topic_id, push.publication_id, push.subscription_id, lease.due_at
            """);

    /** Sets a new due time and failure counts on the pushes whose lease is still held, and returns those leases. */
    private static final String POSTPONE = CitusSql.expand("""
            UPDATE push
            SET due_at = lease.next_due_at, failures = lease.failures, processing_failures = lease.processing_failures,
                last_error = lease.last_error
            FROM unnest(:topicIds::int8[], :publicationId::int8[], :subscriptionId::int8[], :dueAt::int8[],
                        :failures::int4[], :processingFailures::int4[], :lastError::text[], :nextDueAt::int8[])
                 AS lease(topic_id, publication_id, subscription_id, due_at, failures, processing_failures, last_error,
                          next_due_at)
            WHERE ${inShard(push.topic_id)}
              AND ${inShard(lease.topic_id)}
              AND push.topic_id = lease.topic_id AND push.publication_id = lease.publication_id
              AND push.subscription_id = lease.subscription_id AND push.due_at = lease.due_at
            RETURNING push.topic_id, push.publication_id, push.subscription_id, lease.due_at
            """);

    /**
     * Locks publications after some of their pushes were deleted. If two servers delete the last two pushes of a
     * message concurrently, the one that gets this lock second sees that none is left.
     */
    private static final String LOCK_PUBLICATIONS = CitusSql.expand("""
            SELECT 1 FROM unnest(:topicIds::int8[], :publicationId::int8[]) AS ended(topic_id, publication_id)
            JOIN publication ON publication.topic_id = ended.topic_id AND publication.id = ended.publication_id
            WHERE ${inShard(publication.topic_id)}
              AND ${inShard(ended.topic_id)}
            ORDER BY publication.topic_id, publication.id FOR UPDATE OF publication
            """);

    /** Deletes the given publications if they have no pushes left. */
    private static final String DELETE_PUBLICATIONS = CitusSql.expand("""
            DELETE FROM publication
            USING unnest(:topicIds::int8[], :publicationId::int8[]) AS ended(topic_id, publication_id)
            WHERE ${inShard(publication.topic_id)}
              AND ${inShard(ended.topic_id)}
              AND publication.topic_id = ended.topic_id AND publication.id = ended.publication_id AND NOT EXISTS (
              SELECT 1 FROM push
              WHERE ${inShard(push.topic_id)}
                AND push.topic_id = publication.topic_id AND push.publication_id = publication.id)
            """);

    /**
     * Deletes up to {@code :limit} of a subscription's pushes, skipping locked rows. DELETE has no LIMIT, so a subquery
     * selects the rows by {@code ctid}, their physical position.
     */
    private static final String DISCARD = CitusSql.expand("""
            DELETE FROM push WHERE ${inShard(topic_id)} AND ctid = ANY (ARRAY(
              SELECT ctid FROM push WHERE topic_id = :topicId AND subscription_id = :subscriptionId
              LIMIT :limit FOR UPDATE SKIP LOCKED))
            RETURNING topic_id, publication_id, subscription_id, due_at
            """);

    /** Reads a topic's next publications, until their bodies have {@code :maxBytes}. */
    private static final String PAGE = """
            SELECT id, published_at, expires_at, body, attributes, tag, origin, confirmation FROM (
              SELECT *, sum(octet_length(body)) OVER (ORDER BY id) - octet_length(body) AS bytes_before
              FROM (SELECT * FROM publication WHERE topic_id = :topicId AND id > :after ORDER BY id LIMIT :limit) AS next
            ) AS sized
            WHERE bytes_before < :maxBytes ORDER BY id
            """;

    private static final String ERASE = """
            DELETE FROM push WHERE topic_id = :topicId AND publication_id = ANY (:publicationId::int8[])
            RETURNING topic_id, publication_id, subscription_id, due_at
            """;

    private record PublicationKey(long topicId, long publicationId) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    PushRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    void insert(List<Add> adds) {
        distribution.split(adds, Add::topicId).forEach(this::insert);
    }

    private void insert(QueuePartition<Add> part) {
        List<Add> adds = part.rows();
        List<Long> topicIds = adds.stream()
                .flatMap(add -> add.publications().stream().map(_ -> add.topicId()))
                .toList();
        List<Publication> all =
                adds.stream().flatMap(add -> add.publications().stream()).toList();
        part.insert(jdbc, INSERT_PUBLICATIONS, longs(topicIds, Long::longValue))
                .param("id", longs(all, Publication::id))
                .param("publishedAt", longs(all, Publication::publishedAt))
                .param("expiresAt", longs(all, Publication::expiresAt))
                .param("tag", texts(all, each -> each.draft().tag()))
                .param("origin", texts(all, each -> each.draft().origin()))
                .param(
                        "attributes",
                        bytes(all, each -> PackedAttributes.pack(each.draft().attributes())))
                .param("body", bytes(all, each -> each.draft().body()))
                .param("confirmation", booleans(all, each -> each.draft().confirmation()))
                .update();
        List<NewPush> pushes =
                adds.stream().flatMap(add -> add.pushes().stream()).toList();
        List<PushLease> leases = pushes.stream().map(NewPush::lease).toList();
        withLeases(part.insert(jdbc, INSERT_PUSHES, longs(leases, PushLease::topicId)), leases)
                .param("failures", ints(pushes, push -> push.failures().total()))
                .param("lastError", texts(pushes, push -> push.failures().lastError()))
                .update();
    }

    /** The IDs of all topics. */
    List<Long> topics() {
        return jdbc.sql(TOPICS).query((row, _) -> row.getLong("id")).list();
    }

    /** The versions of those of the topics that still exist. */
    Set<TopicVersion> topicVersions(Set<Long> ids) {
        return jdbc.sql(TOPIC_VERSIONS)
                .param("id", longs(ids, Long::longValue))
                .query((row, _) -> new TopicVersion(row.getLong("id"), row.getLong("version")))
                .set();
    }

    /** The next higher topic ID that has pushes, even if the topic was deleted. Queries every shard. */
    Optional<Long> nextTopicWithPushes(long afterTopicId) {
        return jdbc.sql(NEXT_TOPIC)
                .param("after", afterTopicId)
                .query((row, _) -> row.getLong("topic_id"))
                .optional();
    }

    List<Backlog> backlogs(Shard<Long> topics) {
        return topics.sql(jdbc, BACKLOGS)
                .query((row, _) ->
                        new Backlog(row.getLong("topic_id"), row.getLong("subscription_id"), row.getLong("due_at")))
                .list();
    }

    List<DuePush> due(List<Search> searches) {
        return byTopic(searches, Search::topicId)
                .flatMap(shard -> shard
                        .sql(jdbc, DUE)
                        .param("topicIds", longs(shard.rows(), Search::topicId))
                        .param("subscriptionId", longs(shard.rows(), Search::subscriptionId))
                        .param("limit", ints(shard.rows(), Search::limit))
                        .param("now", longs(shard.rows(), Search::now))
                        .query((row, _) -> new DuePush(
                                leaseOf(row),
                                row.getLong("due_at"),
                                new FailureCounts(
                                        row.getInt("failures"),
                                        row.getInt("processing_failures"),
                                        row.getString("last_error")),
                                row.getLong("bytes")))
                        .list()
                        .stream())
                .toList();
    }

    /** Leases the pushes whose due time is unchanged, and returns them. */
    List<DuePush> lease(List<DuePush> wanted) {
        Set<PushLease> granted = byTopic(wanted, push -> push.lease().topicId())
                .flatMap(shard -> leases(withLeases(
                                shard.sql(jdbc, LEASE),
                                shard.rows().stream().map(DuePush::lease).toList())
                        .param("dueAt", longs(shard.rows(), DuePush::dueAt))
                        .param(
                                "leasedUntil",
                                longs(shard.rows(), push -> push.lease().until()))))
                .collect(Collectors.toSet());
        return wanted.stream().filter(push -> granted.contains(push.lease())).toList();
    }

    /** Reads the pushes' messages, each only once, and returns them by ID. */
    Map<Long, Publication> read(List<DuePush> pushes) {
        return byTopic(publicationsOf(pushes.stream().map(DuePush::lease)), PublicationKey::topicId)
                .flatMap(shard -> withPublications(READ, shard).query((row, _) -> publication(row)).list().stream())
                .collect(Collectors.toMap(Publication::id, publication -> publication));
    }

    private static Publication publication(ResultSet row) throws SQLException {
        Publication.Draft draft = new Publication.Draft(
                row.getBytes("body"),
                PackedAttributes.unpack(row.getBytes("attributes")),
                row.getString("tag"),
                row.getString("origin"),
                row.getBoolean("confirmation"));
        return new Publication(row.getLong("id"), row.getLong("published_at"), row.getLong("expires_at"), draft);
    }

    /** Deletes the pushes that still have the given leases, and returns those leases. */
    List<PushLease> end(List<PushLease> leases) {
        return deleteFinishedPublications(byTopic(leases, PushLease::topicId)
                .flatMap(shard -> leases(withLeases(shard.sql(jdbc, END), shard.rows())))
                .toList());
    }

    /** Postpones the pushes that still have the given leases, and returns those leases. */
    List<PushLease> postpone(List<Postpone> changes) {
        return byTopic(changes, Postpone::topicId)
                .flatMap(shard -> leases(withLeases(
                                shard.sql(jdbc, POSTPONE),
                                shard.rows().stream().map(Postpone::lease).toList())
                        .param(
                                "failures",
                                ints(shard.rows(), change -> change.failures().total()))
                        .param(
                                "processingFailures",
                                ints(shard.rows(), change -> change.failures().inProcessing()))
                        .param(
                                "lastError",
                                texts(shard.rows(), change -> change.failures().lastError()))
                        .param("nextDueAt", longs(shard.rows(), Postpone::dueAt))))
                .toList();
    }

    int discard(long topicId, long subscriptionId) {
        List<PushLease> discarded = Shard.of(topicId, List.of())
                .sql(jdbc, DISCARD)
                .param("topicId", topicId)
                .param("subscriptionId", subscriptionId)
                .param("limit", MAX_PER_STEP)
                .query((row, _) -> leaseOf(row))
                .list();
        return deleteFinishedPublications(discarded).size();
    }

    /** A topic's next messages that wait for a push; empty at the end. */
    List<Publication> publicationsAfter(long topicId, long afterId) {
        return jdbc.sql(PAGE)
                .param("topicId", topicId)
                .param("after", afterId)
                .param("limit", MAX_PER_STEP)
                .param("maxBytes", MAX_PAGE_BYTES)
                .query((row, _) -> publication(row))
                .list();
    }

    /** Deletes messages with all their pushes. An attempt that is under way loses its lease. */
    void erase(long topicId, List<Long> publicationIds) {
        deleteFinishedPublications(leases(jdbc.sql(ERASE)
                        .param("topicId", topicId)
                        .param("publicationId", longs(publicationIds, Long::longValue)))
                .toList());
    }

    List<WaitingPushes> waiting(long topicId, List<Long> subscriptionIds) {
        return jdbc.sql(WAITING)
                .param("subscriptionId", longs(subscriptionIds, Long::longValue))
                .param("topicId", topicId)
                .param("limit", WaitingPushes.MAX_COUNTED)
                .query((row, _) -> new WaitingPushes(
                        row.getLong("id"), row.getInt("pushes"), row.getInt("failures"), row.getLong("due_at")))
                .list();
    }

    Map<Long, Long> count(List<Long> topicIds) {
        Map<Long, Long> counts = new HashMap<>();
        jdbc.sql(COUNT).param("topicIds", longs(topicIds, Long::longValue)).query(row -> {
            counts.put(row.getLong("topic_id"), row.getLong("messages"));
        });
        return counts;
    }

    /** Deletes the messages of the ended pushes, unless they have other pushes left. Returns its argument. */
    private List<PushLease> deleteFinishedPublications(List<PushLease> ended) {
        byTopic(publicationsOf(ended.stream()), PublicationKey::topicId).forEach(shard -> {
            withPublications(LOCK_PUBLICATIONS, shard).query(_ -> {});
            withPublications(DELETE_PUBLICATIONS, shard).update();
        });
        return ended;
    }

    private static List<PublicationKey> publicationsOf(Stream<PushLease> pushes) {
        return pushes.map(push -> new PublicationKey(push.topicId(), push.publicationId()))
                .distinct()
                .toList();
    }

    private <R> Stream<Shard<R>> byTopic(List<R> rows, ToLongFunction<R> topicId) {
        return distribution.split(rows, topicId).stream().map(Shard::of);
    }

    private StatementSpec withPublications(String sql, Shard<PublicationKey> publications) {
        return publications
                .sql(jdbc, sql)
                .param("topicIds", longs(publications.rows(), PublicationKey::topicId))
                .param("publicationId", longs(publications.rows(), PublicationKey::publicationId));
    }

    private static Stream<PushLease> leases(StatementSpec statement) {
        return statement.query((row, _) -> leaseOf(row)).list().stream();
    }

    private static StatementSpec withLeases(StatementSpec statement, List<PushLease> leases) {
        return statement
                .param("topicIds", longs(leases, PushLease::topicId))
                .param("publicationId", longs(leases, PushLease::publicationId))
                .param("subscriptionId", longs(leases, PushLease::subscriptionId))
                .param("dueAt", longs(leases, PushLease::until));
    }

    private static PushLease leaseOf(ResultSet row) throws SQLException {
        return new PushLease(
                row.getLong("topic_id"),
                row.getLong("publication_id"),
                row.getLong("subscription_id"),
                row.getLong("due_at"));
    }
}
