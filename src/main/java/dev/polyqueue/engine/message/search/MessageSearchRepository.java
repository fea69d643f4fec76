package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.SearchCursor.Pass;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads a consumer group's messages in the order of the primary key, a limited number of rows at a time. */
@Repository
class MessageSearchRepository {

    /** The size of the bodies that a step looks at, unless a single one is larger. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int PREVIEW_BYTES = 1_200;

    /** SQS delays no message for longer. */
    private static final long MAX_DELAY_MILLIS = Duration.ofMinutes(15).toMillis();

    /** Sorts after the name of every message group. An OCI channel has up to 64 characters of any kind. */
    static final String LAST_GROUP =
            Character.toString(Character.MAX_CODE_POINT).repeat(65);

    private static final String HAS_STATE = """
            CASE WHEN visible_at <= :now THEN :visible::boolean
                 WHEN receive_count > 0 THEN :inFlight::boolean ELSE :delayed::boolean END""";

    /**
     * <code>${isMoved}</code>: the delivery belongs to {@link Pass#MOVED}. An entry in {@code moved_delivery} counts
     * only at the delivery's position, because it can be from before a redrive. {@code EXISTS} might read all entries.
     *
     * <p><code>${isReceivedOnce}</code>: if not, it belongs to {@link Pass#RECEIVED_ONCE}. Even the first receive of a
     * dead letter is recorded.
     */
    private static final Map<String, String> STANDARD_FRAGMENTS = Map.of(
            "isMoved", """
                    (delivery.change_id IS NOT NULL AND (
                      SELECT true FROM moved_delivery AS entry
                      WHERE entry.queue_id = :queueId AND entry.consumer_group_id = :consumerGroupId
                        AND entry.id = delivery.id AND entry.bucket = delivery.bucket
                        AND entry.visible_at = delivery.visible_at
                      LIMIT 1) IS NOT NULL)""",
            "isReceivedOnce", "(delivery.receive_count = 1 AND delivery.source IS NULL)",
            "isByKey", "NOT (:skipsReceivedOnce::boolean AND ${isReceivedOnce} OR ${isMoved})",
            "content", """
                    delivery.receive_count, delivery.first_received_at, delivery.sent_at, delivery.source,
                    delivery.channel, coalesce(delivery.attributes, payload.attributes) AS attributes,
                    coalesce(delivery.body, payload.body) AS body, delivery.attempts""",
            "withPayload", """
                    delivery
                    LEFT JOIN payload
                      ON delivery.body IS NULL AND payload.queue_id = :queueId AND payload.id = delivery.id""");

    /** Searches a bucket from a position onwards, in the order of the primary key. */
    private static final String OLDEST_FIRST = inBucket("""
            (delivery.visible_at, delivery.id) > (:visibleAt, :id) AND delivery.visible_at <= :last
            ORDER BY delivery.visible_at, delivery.id""");

    /** Searches a bucket from a position backwards. */
    private static final String NEWEST_FIRST = inBucket("""
            (delivery.visible_at, delivery.id) < (:visibleAt, :id) AND delivery.visible_at > :last
            ORDER BY delivery.visible_at DESC, delivery.id DESC""");

    /**
     * Searches all buckets in the order of the message IDs; {@code :direction} is 1 or -1. It sorts the index entries
     * of the whole consumer group, but reads only the rows that this step needs.
     */
    private static final String BY_ID = atPositions("""
            SELECT bucket, visible_at, id FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND id * :direction::int8 > :id::int8 * :direction::int8
            ORDER BY id * :direction::int8 LIMIT :rows""", "true");

    /** Reads the index {@code delivery_received} backwards. It lacks the ID, so a step sorts the ties. */
    private static final String RECEIVED_ONCE = atPositions("""
            SELECT * FROM (
              SELECT bucket, visible_at, id FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND receive_count = 1 AND (bucket >= 0 OR channel IS NOT NULL)
                AND visible_at <= :visibleAt AND (visible_at < :visibleAt OR id < :id)
              ORDER BY visible_at DESC FETCH FIRST (:rows::int8) ROWS WITH TIES) AS tied
            ORDER BY visible_at DESC, id DESC LIMIT :rows""", "${isReceivedOnce} AND NOT ${isMoved}");

    private static final String MOVED_OLDEST_FIRST = moved("id > :id ORDER BY id");
    private static final String MOVED_NEWEST_FIRST = moved("id < :id ORDER BY id DESC");

    /** Searches a FIFO queue from a position onwards, by message group and sequence number. */
    private static final String FIFO = step("""
            SELECT ${defaultBucket} AS bucket, NULL AS channel, * FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND (message_group, sequence) > (:messageGroup, :sequence) AND message_group <= :lastGroup
            ORDER BY message_group, sequence LIMIT :rows
            """, HAS_STATE, "");

    private static final String HAS_AFTER = """
            SELECT EXISTS (
              SELECT FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND id * :direction::int8 > :id::int8 * :direction::int8)
            """;

    private static final String COUNT_UP_TO = """
            SELECT count(*) FROM (
              SELECT FROM delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              LIMIT :limit) AS few
            """;

    private static final String NEXT_BUCKET = """
            SELECT bucket FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket > :bucket
            ORDER BY consumer_group_id, bucket LIMIT 1
            """;

    private static final String PREVIOUS_BUCKET = """
            SELECT bucket FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket < :bucket
            ORDER BY consumer_group_id DESC, bucket DESC LIMIT 1
            """;

    /**
     * Reads the delivery at a position, with its content from {@code payload} if consumer groups share it. Skips a
     * message that is too large for this server.
     */
    private static final String FIND = """
            SELECT delivery.bucket, delivery.visible_at, delivery.id, NULL AS message_group, 0 AS sequence,
                   delivery.receive_count, delivery.first_received_at, delivery.sent_at, delivery.source,
                   delivery.channel, coalesce(delivery.attributes, payload.attributes) AS attributes,
                   CASE WHEN :withBody::boolean THEN coalesce(delivery.body, payload.body) END AS body,
                   octet_length(coalesce(delivery.body, payload.body)) AS body_bytes, delivery.attempts
            FROM delivery
            LEFT JOIN payload ON delivery.body IS NULL AND payload.queue_id = :queueId AND payload.id = delivery.id
            WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = :consumerGroupId
              AND delivery.bucket = :bucket AND delivery.visible_at = :visibleAt AND delivery.id = :id
              AND octet_length(coalesce(delivery.body, payload.body))
                  + coalesce(octet_length(coalesce(delivery.attributes, payload.attributes)), 0) <= :maxMessageBytes
            """;

    /** Finds a message by its ID. This reads the index of the whole consumer group, but only one row. */
    private static final String FIND_POSITION = """
            SELECT bucket, visible_at, id FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = ANY (:ids::int8[]) LIMIT 1
            """;

    /**
     * Finds a FIFO message by its ID, using only the index. The sequence number of a message is its ID, unless its
     * message group had already reached a higher number.
     */
    private static final String FIND_SEQUENCE = """
            SELECT message_group, sequence FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND sequence = ANY (:ids::int8[])
            LIMIT 1
            """;

    /** Replaces {@link #FIND_SEQUENCE} in OCI, whose sequence numbers are shorter than IDs. It must read the rows. */
    private static final String FIND_IN_CHANNELS = """
            SELECT message_group, sequence FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = ANY (:ids::int8[]) LIMIT 1
            """;

    /** Reads one FIFO message, with the same columns as {@link #FIND}. */
    private static final String FIND_FIFO = MessageSql.expand("""
            SELECT ${defaultBucket} AS bucket, visible_at, id, message_group, sequence, receive_count,
                   first_received_at, sent_at, source, NULL AS channel, attributes, attempts,
                   CASE WHEN :withBody::boolean THEN body END AS body, octet_length(body) AS body_bytes
            FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
              AND sequence = :sequence AND ${bytesOf(fifo_delivery)} <= :maxMessageBytes
            """);

    /**
     * Reads a page of message groups, the oldest first. Each comes with the beginning of its first message, and with a
     * message count that stops at {@code :maxCounted}.
     */
    private static final String GROUPS = MessageSql.expand("""
            SELECT ${defaultBucket} AS bucket, first.visible_at, first.id, first.message_group, first.sequence,
                   first.receive_count, first.first_received_at, first.sent_at, first.source, NULL AS channel,
                   first.attempts, NULL::bytea AS attributes, substring(first.body FROM 1 FOR :bodyBytes) AS body,
                   octet_length(first.body) AS body_bytes, counted.messages, chosen.ready_at,
                   chosen.first_sequence AS cursor
            FROM (
              SELECT message_group, first_sequence, ready_at FROM fifo_message_group
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND ready_at > :readyAfter AND ${hasMessages(ready_at)}
                AND first_sequence > :after AND (:pattern = '' OR message_group ~ :pattern)
                AND position(:exact IN message_group) > 0
              ORDER BY first_sequence LIMIT :limit) AS chosen
            CROSS JOIN LATERAL (
              SELECT * FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = chosen.message_group AND sequence >= chosen.first_sequence
              ORDER BY sequence LIMIT 1) AS first
            CROSS JOIN LATERAL (
              SELECT count(*) AS messages FROM (
                SELECT 1 FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND message_group = chosen.message_group AND sequence >= chosen.first_sequence
                LIMIT :maxCounted) AS few) AS counted
            ORDER BY chosen.first_sequence
            """);

    /**
     * Like {@link #GROUPS}, but sorted by the receive count of the first message, which it must read for every group.
     */
    private static final String MOST_RECEIVED_GROUPS = MessageSql.expand("""
            SELECT ${defaultBucket} AS bucket, first.visible_at, first.id, first.message_group, first.sequence,
                   first.receive_count, first.first_received_at, first.sent_at, first.source, NULL AS channel,
                   first.attempts, NULL::bytea AS attributes, substring(first.body FROM 1 FOR :bodyBytes) AS body,
                   octet_length(first.body) AS body_bytes, counted.messages, first.ready_at, 0 AS cursor
            FROM (
              SELECT first.*, ready_at FROM fifo_message_group
              CROSS JOIN LATERAL (
                SELECT * FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND message_group = fifo_message_group.message_group AND sequence >= fifo_message_group.first_sequence
                ORDER BY sequence LIMIT 1) AS first
              WHERE fifo_message_group.queue_id = :queueId AND fifo_message_group.consumer_group_id = :consumerGroupId
                AND ready_at > :readyAfter AND ${hasMessages(ready_at)}
                AND (:pattern = '' OR fifo_message_group.message_group ~ :pattern)
                AND position(:exact IN fifo_message_group.message_group) > 0
              ORDER BY first.receive_count DESC, first.sequence LIMIT :limit) AS first
            CROSS JOIN LATERAL (
              SELECT count(*) AS messages FROM (
                SELECT 1 FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND message_group = first.message_group AND sequence >= first.sequence
                LIMIT :maxCounted) AS few) AS counted
            ORDER BY first.receive_count DESC, first.sequence
            """);

    private static final String COUNT_GROUPS = MessageSql.expand("""
            SELECT count(*) AS total, count(*) FILTER (WHERE ready_at > :now) AS blocked FROM fifo_message_group
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND ${hasMessages(ready_at)}
            """);

    private final JdbcClient jdbc;
    private final long maxMessageBytes;

    MessageSearchRepository(JdbcClient jdbc, MemoryBudget memory) {
        this.jdbc = jdbc;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    /** @param range the condition on the positions, and their order */
    private static String inBucket(String range) {
        return standardStep("""
                SELECT delivery.bucket, delivery.visible_at, delivery.id, NULL AS message_group, 0 AS sequence,
                       ${content}, ${isByKey} AS in_pass
                FROM ${withPayload}
                WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = :consumerGroupId
                  AND delivery.bucket = :bucket AND %s LIMIT :rows
                """.formatted(range));
    }

    private static String moved(String range) {
        return atPositions("""
                SELECT bucket, visible_at, id FROM moved_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND %s LIMIT :rows
                """.formatted(range), "delivery.change_id IS NOT NULL");
    }

    /** A position without a delivery gives a row that never matches, so that the next step can continue after it. */
    private static String atPositions(String positions, String inPass) {
        return standardStep("""
                SELECT wanted.bucket, wanted.visible_at, wanted.id, NULL AS message_group, 0 AS sequence, found.*
                FROM (%s) AS wanted
                LEFT JOIN LATERAL (
                  SELECT ${content}, %s AS in_pass
                  FROM ${withPayload}
                  WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = :consumerGroupId
                    AND delivery.bucket = wanted.bucket AND delivery.visible_at = wanted.visible_at
                    AND delivery.id = wanted.id
                  LIMIT 1) AS found ON true
                """.formatted(positions, inPass));
    }

    private static String standardStep(String rows) {
        return step(MessageSql.expand(rows, STANDARD_FRAGMENTS), "in_pass AND " + HAS_STATE, "");
    }

    /**
     * Builds one step of a search around a query for the next rows. From the inside out:
     *
     * <ol>
     *   <li>{@code step} adds up the body sizes, so that the step can end after {@code :maxBytes}.
     *   <li>{@code marked} decides whether each row matches. A message that is too large for this server never does.
     *   <li>{@code chosen} keeps the matches, and also the last row, because the next step continues after it.
     *   <li>The outer query ends the page after {@code :maxReturnedBytes}, and shortens the bodies.
     * </ol>
     *
     * <p>A body also matches if it may contain the text in encoded form, which the caller then checks. That is assumed
     * if it contains a backslash, begins like Base64, XML or a JSON string, or has a field of the envelopes of SNS,
     * MNS, CloudEvents or Celery. <code>${contains(column)}</code> also finds a number's other {@link NumberSpellings}.
     *
     * @param hasState the condition on a row's state
     * @param moreColumns further columns to return, each after a comma
     */
    static String step(String rows, String hasState, String moreColumns) {
        return MessageSql.expand(
                """
                SELECT bucket, visible_at, id, message_group, sequence, receive_count, first_received_at, sent_at,
                       source, channel, CASE WHEN matches THEN attributes END AS attributes,
                       CASE WHEN matches THEN substring(body FROM 1 FOR :bodyBytes) END AS body,
                       CASE WHEN matches THEN attempts END AS attempts,
                       octet_length(body) AS body_bytes, matches, number${moreColumns}
                FROM (
                  SELECT *, sum(least(octet_length(body), :bodyBytes) + coalesce(octet_length(attributes), 0)
                                + coalesce(octet_length(attempts), 0))
                              OVER (ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS returned_before
                  FROM (
                    SELECT *, row_number() OVER () AS number, lead(false, 1, true) OVER () AS last,
                           ${hasState}
                      AND sent_at > :sentAfter AND sent_at >= :sentFrom AND sent_at < :sentUntil
                      AND ${bytesOf(step)} <= :maxMessageBytes
                      AND (:source = '' OR source = :source)
                      AND (:attributesText::bytea = '' OR ${contains(attributes)}
                        OR position(:binaryAttribute::bytea IN attributes) > 0)
                      AND ((:bodyText::bytea = '' OR ${contains(body)})
                        AND (id = ANY (:ids::int8[])
                          OR cardinality(:ids::int8[]) > 0 AND ${apparentOrigin(attributes)} = ANY (:ids::int8[]::text[])
                          OR (:exact::bytea = '' OR position(:exact::bytea IN body) > 0)
                          AND CASE WHEN :pattern = '' THEN true
                                   WHEN position(${nullByte} IN body) > 0 THEN position(:text::bytea IN body) > 0
                                   ELSE convert_from(body, 'UTF8') ~ :pattern END)
                        OR substring(body FOR 1) <> '{' AND encode(substring(body FOR 24), 'escape')
                                                            ~ '^[[:space:]]*(["<]|[A-Za-z0-9+/=]*[[:space:]]*$)'
                        OR position(${backslash} IN body) > 0 OR position('Topic' IN body) > 0
                        OR position('specversion' IN body) > 0 OR position('content-type' IN body) > 0) AS matches
                    FROM (
                      SELECT *, sum(octet_length(body))
                                  OVER (ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before
                      FROM (${rows}) AS next) AS step
                    WHERE coalesce(bytes_before, 0) < :maxBytes) AS marked
                  WHERE matches OR last LIMIT :limit) AS chosen
                WHERE coalesce(returned_before, 0) < :maxReturnedBytes
                """,
                Map.of(
                        "rows",
                        rows,
                        "hasState",
                        hasState,
                        "moreColumns",
                        moreColumns,
                        "contains",
                        """
                        %s LIKE ANY (:%sDigits::bytea[])
                          AND (position(:%sText::bytea IN %s) > 0 OR :%sNumber <> '' AND encode(%s, 'escape') ~ :%sNumber)""",
                        "nullByte",
                        "decode('00', 'hex')",
                        "backslash",
                        "decode('5c', 'hex')"));
    }

    /**
     * A row that a step has read.
     *
     * @param matches whether it meets the criteria
     * @param number the number of rows read up to and including this one
     */
    record Row(FoundMessage found, boolean matches, int number) {}

    /**
     * A search in a consumer group.
     *
     * @param sentAfter messages sent at this time or earlier have expired
     */
    record Search(Queue queue, int consumerGroupId, SearchCriteria criteria, long now, long sentAfter) {

        boolean hasPassForReceivedOnce() {
            return criteria.order().isNewestFirst() && queue.settings().bucketing() != Bucketing.RECEIVE_STATE;
        }
    }

    /**
     * Reads messages of one bucket.
     *
     * @param after where to begin
     * @param rows the maximum number of rows to look at
     * @return the messages that match and the last one that was looked at; empty at the end of the bucket
     */
    List<Row> standard(Search search, Queued after, int rows, int limit) {
        SearchCriteria criteria = search.criteria;
        MessageState state = criteria.state();
        boolean hidden = state == MessageState.IN_FLIGHT || state == MessageState.DELAYED;
        // No message is visible before it was sent.
        long earliest = Math.max(hidden ? search.now : Long.MIN_VALUE, criteria.sentFrom() - 1);
        long latest = Math.min(
                state == MessageState.VISIBLE ? search.now : Long.MAX_VALUE,
                lastVisible(search.queue, after.bucket(), criteria));
        boolean newestFirst = criteria.order().isNewestFirst();
        boolean skips = newestFirst ? after.visibleAt() > latest : after.visibleAt() < earliest;
        long first = newestFirst ? latest : earliest;
        StatementSpec select = jdbc.sql(newestFirst ? NEWEST_FIRST : OLDEST_FIRST)
                .param("skipsReceivedOnce", search.hasPassForReceivedOnce())
                .param("bucket", after.bucket())
                .param("visibleAt", skips ? first : after.visibleAt())
                .param("id", skips ? Long.MAX_VALUE : after.id())
                .param("last", newestFirst ? earliest : latest);
        return read(select, search, rows, limit);
    }

    /** Reads messages of all buckets in the order of their IDs, see {@link #standard}. */
    List<Row> byId(Search search, long after, int rows, int limit) {
        StatementSpec select =
                jdbc.sql(BY_ID).param("direction", direction(search)).param("id", after);
        return read(select, search, rows, limit);
    }

    /** Reads messages in {@link Pass#RECEIVED_ONCE}, see {@link #standard}. */
    List<Row> receivedOnce(Search search, Queued after, int rows, int limit) {
        StatementSpec select =
                jdbc.sql(RECEIVED_ONCE).param("visibleAt", after.visibleAt()).param("id", after.id());
        return read(select, search, rows, limit);
    }

    /** Reads messages in {@link Pass#MOVED}, see {@link #standard}. */
    List<Row> moved(Search search, long after, int rows, int limit) {
        String statement = search.criteria.order().isNewestFirst() ? MOVED_NEWEST_FIRST : MOVED_OLDEST_FIRST;
        return read(jdbc.sql(statement).param("id", after), search, rows, limit);
    }

    /** Whether {@link #byId} has more to read. */
    boolean hasAfter(Search search, long after) {
        return jdbc.sql(HAS_AFTER)
                .param("queueId", search.queue.id())
                .param("consumerGroupId", search.consumerGroupId)
                .param("direction", direction(search))
                .param("id", after)
                .query(Boolean.class)
                .single();
    }

    private static int direction(Search search) {
        return search.criteria.order().isNewestFirst() ? -1 : 1;
    }

    /** Whether a consumer group of a standard queue has at most the given number of messages. Stops counting there. */
    boolean hasAtMost(Queue queue, int consumerGroupId, int messages) {
        return jdbc.sql(COUNT_UP_TO)
                        .param("queueId", queue.id())
                        .param("consumerGroupId", consumerGroupId)
                        .param("limit", messages + 1)
                        .query(Long.class)
                        .single()
                <= messages;
    }

    /**
     * Returns the latest visibility time that a matching message can have. A message that was never received becomes
     * visible within the maximum delay.
     */
    private static long lastVisible(Queue queue, int bucket, SearchCriteria criteria) {
        boolean neverReceived =
                queue.settings().bucketing() == Bucketing.RECEIVE_STATE && Buckets.isNeverReceived(bucket);
        return neverReceived && criteria.sentUntil() < Long.MAX_VALUE - MAX_DELAY_MILLIS
                ? criteria.sentUntil() + MAX_DELAY_MILLIS
                : Long.MAX_VALUE;
    }

    /** Reads messages of a FIFO queue, see {@link #standard}. */
    List<Row> fifo(Search search, Queued after, int rows, int limit) {
        String only = search.criteria.messageGroup();
        boolean skips = after.messageGroup().compareTo(only) < 0;
        StatementSpec select = jdbc.sql(FIFO)
                .param("messageGroup", skips ? only : after.messageGroup())
                .param("sequence", skips ? Long.MIN_VALUE : after.sequence())
                .param("lastGroup", only.isEmpty() ? LAST_GROUP : only);
        return read(select, search, rows, limit);
    }

    private List<Row> read(StatementSpec select, Search search, int rows, int limit) {
        return read(select, search, rows, limit, (row, _) -> found(row));
    }

    /** Runs a {@link #step}. */
    List<Row> read(StatementSpec select, Search search, int rows, int limit, RowMapper<FoundMessage> found) {
        SearchCriteria criteria = search.criteria;
        MessageState state = criteria.state();
        CaselessText text = CaselessText.of(criteria.text());
        NumberSpellings inBody = NumberSpellings.of(criteria.inBody());
        NumberSpellings inAttributes = NumberSpellings.of(criteria.inAttributes());
        return select.param("queueId", search.queue.id())
                .param("consumerGroupId", search.consumerGroupId)
                .param("now", search.now)
                .param("sentAfter", search.sentAfter)
                .param("visible", state == MessageState.ANY || state == MessageState.VISIBLE)
                .param("inFlight", state == MessageState.ANY || state == MessageState.IN_FLIGHT)
                .param("delayed", state == MessageState.ANY || state == MessageState.DELAYED)
                .param("sentFrom", criteria.sentFrom())
                .param("sentUntil", criteria.sentUntil())
                .param("ids", longs(criteria.ids(), Long::longValue))
                .param("source", criteria.source())
                .param("attributesText", utf8(criteria.inAttributes()))
                .param("binaryAttribute", decodedIfBase64(criteria.inAttributes()))
                .param("attributesDigits", bytes(inAttributes.digits(), MessageSearchRepository::utf8))
                .param("attributesNumber", inAttributes.pattern())
                .param("bodyDigits", bytes(inBody.digits(), MessageSearchRepository::utf8))
                .param("bodyNumber", inBody.pattern())
                .param("exact", utf8(text.exact()))
                .param("bodyText", utf8(criteria.inBody()))
                .param("pattern", text.pattern())
                .param("text", utf8(criteria.text()))
                .param("maxBytes", MAX_BYTES)
                .param("maxMessageBytes", maxMessageBytes)
                .param("maxReturnedBytes", MessageSearchService.MAX_PAGE_BYTES)
                .param("bodyBytes", criteria.bodyBytes())
                .param("rows", rows)
                .param("limit", limit)
                .query((row, n) -> new Row(found.mapRow(row, n), row.getBoolean("matches"), row.getInt("number")))
                .list();
    }

    /** Reads message groups, see {@link dev.polyqueue.engine.message.search.MessageSearchService#groups}. */
    List<MessageGroup> groups(
            Queue queue,
            int consumerGroupId,
            String search,
            long readyAfter,
            MessageGroupOrder order,
            long after,
            int limit) {
        CaselessText text = CaselessText.of(search);
        StatementSpec select = order == MessageGroupOrder.OLDEST_FIRST
                ? jdbc.sql(GROUPS).param("after", after)
                : jdbc.sql(MOST_RECEIVED_GROUPS);
        return select.param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("readyAfter", readyAfter)
                .param("pattern", text.pattern())
                .param("exact", text.exact())
                .param("bodyBytes", PREVIEW_BYTES)
                .param("maxCounted", MessageGroup.MAX_COUNTED)
                .param("limit", limit)
                .query((row, _) -> new MessageGroup(
                        row.getString("message_group"),
                        found(row),
                        row.getInt("messages"),
                        row.getLong("ready_at"),
                        row.getLong("cursor")))
                .list();
    }

    /** Adds the queue's message group counts to a page of groups. */
    MessageGroups withCounts(Queue queue, int consumerGroupId, List<MessageGroup> groups, long now) {
        return jdbc.sql(COUNT_GROUPS)
                .param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("now", now)
                .query((row, _) -> new MessageGroups(groups, row.getLong("total"), row.getLong("blocked")))
                .optional()
                .orElseThrow();
    }

    /** The bucket that is read after the given one; empty if it is the last. */
    Optional<Integer> nextBucket(Queue queue, int consumerGroupId, long bucket, boolean descending) {
        return jdbc.sql(descending ? PREVIOUS_BUCKET : NEXT_BUCKET)
                .param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("bucket", bucket)
                .query((row, _) -> row.getInt("bucket"))
                .optional();
    }

    /** Finds a message, with its whole body or without. */
    Optional<FoundMessage> find(Queue queue, int consumerGroupId, Queued position, boolean withBody) {
        if (queue.isFifo()) {
            return jdbc.sql(FIND_FIFO)
                    .param("withBody", withBody)
                    .param("maxMessageBytes", maxMessageBytes)
                    .param("queueId", queue.id())
                    .param("consumerGroupId", consumerGroupId)
                    .param("messageGroup", position.messageGroup())
                    .param("sequence", position.sequence())
                    .query((row, _) -> found(row))
                    .optional();
        }
        Optional<FoundMessage> unmoved = findAt(queue, consumerGroupId, position, withBody);
        if (unmoved.isPresent()) {
            return unmoved;
        }
        return position(queue, consumerGroupId, List.of(position.id()))
                .flatMap(moved -> findAt(queue, consumerGroupId, moved, withBody));
    }

    private Optional<Queued> position(Queue queue, int consumerGroupId, List<Long> ids) {
        return jdbc.sql(FIND_POSITION)
                .param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("ids", longs(ids, Long::longValue))
                .query((row, _) -> Queued.standard(row.getInt("bucket"), row.getLong("visible_at"), row.getLong("id")))
                .optional();
    }

    /** Finds the message with one of the given IDs. In a FIFO queue it can miss one, see {@link #FIND_SEQUENCE}. */
    Optional<FoundMessage> findById(Queue queue, int consumerGroupId, List<Long> ids) {
        Optional<Queued> position = queue.isFifo()
                ? jdbc.sql(queue.hasFifoChannels() ? FIND_IN_CHANNELS : FIND_SEQUENCE)
                        .param("queueId", queue.id())
                        .param("consumerGroupId", consumerGroupId)
                        .param("ids", longs(ids, Long::longValue))
                        .query((row, _) -> Queued.fifo(0, 0, row.getLong("sequence"), row.getString("message_group")))
                        .optional()
                : position(queue, consumerGroupId, ids);
        return position.flatMap(at -> find(queue, consumerGroupId, at, true))
                .filter(found -> ids.contains(found.message().id()));
    }

    private Optional<FoundMessage> findAt(Queue queue, int consumerGroupId, Queued position, boolean withBody) {
        return jdbc.sql(FIND)
                .param("withBody", withBody)
                .param("maxMessageBytes", maxMessageBytes)
                .param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("bucket", position.bucket())
                .param("visibleAt", position.visibleAt())
                .param("id", position.id())
                .query((row, _) -> found(row))
                .optional();
    }

    static FoundMessage found(ResultSet row) throws SQLException {
        int bucket = row.getInt("bucket");
        long visibleAt = row.getLong("visible_at");
        long id = row.getLong("id");
        String messageGroup = row.getString("message_group");
        long sequence = row.getLong("sequence");
        String channel = row.getString("channel");
        byte @Nullable [] body = row.getBytes("body");
        Message message = new Message(
                id,
                body == null ? new byte[0] : body,
                PackedAttributes.unpack(row.getBytes("attributes")),
                row.getLong("sent_at"),
                Buckets.priority(bucket, channel),
                channel == null ? null : new Channel(channel, bucket),
                messageGroup,
                sequence,
                row.getString("source"),
                Attempts.stored(row.getBytes("attempts")));
        int receiveCount = row.getInt("receive_count");
        long lastReceive = Queued.lastReceive(receiveCount, message.attempts());
        Queued position = new Queued(bucket, visibleAt, id, sequence, Objects.toString(messageGroup, ""), lastReceive);
        return new FoundMessage(
                message, position, receiveCount, row.getLong("first_received_at"), row.getLong("body_bytes"));
    }

    private static byte[] decodedIfBase64(String text) {
        try {
            return text.length() % 4 == 0 ? Base64.getDecoder().decode(text) : utf8(text);
        } catch (IllegalArgumentException _) {
            return utf8(text);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
