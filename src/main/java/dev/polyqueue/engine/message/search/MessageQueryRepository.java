package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Finds, reads and counts the messages of a consumer group, without changing anything. */
@Repository
class MessageQueryRepository {

    /**
     * Finds when the next message becomes visible within each time window, so that waiting receivers can set an alarm.
     *
     * <p>A FIFO queue has that time in {@code fifo_message_group}. For a standard queue, {@code used} lists the buckets
     * that the receivers read, and each bucket costs one index lookup. Fixed buckets are listed directly, because
     * walking through them would read their dead index entries. Only channels have to be discovered.
     */
    private static final String NEXT_VISIBLE = MessageSql.expand("""
            SELECT waiting.position, min(next.visible_at) AS visible_at
            FROM unnest(:position::int4[], :consumerGroupId::int4[], :bucketing::text[], :bucket::int4[],
                        :channel::text[], :after::int8[], :until::int8[])
                 AS waiting(position, consumer_group_id, bucketing, bucket, channel, after, until)
            CROSS JOIN LATERAL (
              (SELECT ready_at AS visible_at FROM fifo_message_group
               WHERE ${inShard(queue_id)} AND waiting.bucketing = 'FIFO'
                 AND consumer_group_id = waiting.consumer_group_id
                 AND ready_at > waiting.after AND ready_at <= waiting.until AND ${hasMessages(ready_at)}
               ORDER BY ready_at LIMIT 1)
              UNION ALL
              (SELECT ready_at FROM (
                 SELECT ready_at FROM fifo_message_group
                 WHERE ${inShard(queue_id)} AND waiting.bucketing = 'FIFO_CHANNEL'
                   AND consumer_group_id = waiting.consumer_group_id AND message_group = waiting.channel
                 ORDER BY version DESC LIMIT 1) AS latest
               WHERE ready_at > waiting.after AND ready_at <= waiting.until)
              UNION ALL
              (SELECT earliest.visible_at
               FROM (
                 SELECT unnest(ARRAY[${groupedReceivedBucket}, ${groupedBucket}, ${receivedBucket}])
                 WHERE waiting.bucketing = 'RECEIVE_STATE'
                 UNION ALL
                 SELECT generate_series(1, ${maxPriority}) WHERE waiting.bucketing = 'PRIORITY'
                 UNION ALL
                 SELECT waiting.bucket WHERE waiting.bucketing NOT IN ('FIFO', 'FIFO_CHANNEL')
                 UNION ALL
                 SELECT channels.bucket
                 FROM ${channelBuckets(${inShard(queue_id)} AND consumer_group_id = waiting.consumer_group_id)}
                      AS channels
                 WHERE waiting.bucketing = 'ANY_CHANNEL') AS used(bucket)
               CROSS JOIN LATERAL (
                 SELECT visible_at FROM delivery
                 WHERE ${inShard(queue_id)} AND consumer_group_id = waiting.consumer_group_id AND bucket = used.bucket
                   AND visible_at > waiting.after AND visible_at <= waiting.until
                 ORDER BY visible_at LIMIT 1) AS earliest)) AS next
            GROUP BY waiting.position
            """);

    /** Finds a channel. Here and in {@link #PEEK}, the lower bound on {@code visible_at} skips an expired backlog. */
    private static final String ONE_CHANNEL = """
            SELECT channel FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = :bucket
              AND visible_at > :sentAfter AND sent_at > :sentAfter AND channel = :channel AND channel > :after
            ORDER BY visible_at, id LIMIT 1
            """;

    private static final String NEWEST_ID = """
            SELECT max(newest.id) AS id
            FROM unnest(:consumerGroupId::int4[]) AS consumer_group(id), unnest(:bucket::int4[]) AS wanted(bucket),
                 LATERAL (SELECT max(id) AS id FROM delivery
                          WHERE queue_id = :queueId AND consumer_group_id = consumer_group.id
                            AND bucket = wanted.bucket) AS newest
            """;

    /** A deduplication ID outlives its message. */
    private static final String NEWEST_FIFO_ID = """
            SELECT max(greatest(message.id, remembered.id)) AS id
            FROM unnest(:consumerGroupId::int4[]) AS consumer_group(id), unnest(:messageGroup::text[]) AS wanted(name),
                 LATERAL (SELECT max(id) AS id FROM fifo_delivery
                          WHERE queue_id = :queueId AND consumer_group_id = consumer_group.id
                            AND message_group = wanted.name) AS message,
                 LATERAL (SELECT max(id) AS id FROM fifo_deduplication
                          WHERE queue_id = :queueId AND consumer_group_id = consumer_group.id
                            AND scope = wanted.name) AS remembered
            """;

    /** Lists the channels of a FIFO queue. A channel has an unexpired message if its last one has not expired. */
    private static final String FIFO_CHANNELS = """
            SELECT message_group AS channel FROM fifo_message_group AS known
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND message_group > :after AND message_group BETWEEN coalesce(:channel::text, '') AND :last
              AND (SELECT sent_at FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND message_group = known.message_group AND sequence >= known.first_sequence
                   ORDER BY sequence DESC LIMIT 1) > :sentAfter
            ORDER BY message_group LIMIT :limit
            """;

    /**
     * Reads the first visible messages of each bucket, and keeps the first ones in the order of a claim. Going bucket
     * by bucket means that it never reads the hidden messages at the end of a bucket.
     */
    private static final String PEEK = MessageSql.expand("""
            SELECT next.bucket, next.visible_at, next.id, next.receive_count, next.first_received_at, next.sent_at,
                   next.source, next.channel, coalesce(next.attributes, payload.attributes) AS attributes,
                   coalesce(next.body, payload.body) AS body, next.attempts
            FROM ${allBuckets(queue_id = :queueId AND consumer_group_id = :consumerGroupId)} AS used
            CROSS JOIN LATERAL (
              SELECT * FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = used.bucket
                AND visible_at > :sentAfter AND visible_at <= :now AND sent_at > :sentAfter
                AND coalesce(${bytesOf(delivery)},
                             (SELECT ${bytesOf(payload)} FROM payload WHERE queue_id = :queueId AND id = delivery.id))
                    <= :maxMessageBytes
              ORDER BY visible_at, id LIMIT :limit) AS next
            LEFT JOIN payload ON next.body IS NULL AND payload.queue_id = :queueId AND payload.id = next.id
            ORDER BY next.bucket, next.visible_at, next.id LIMIT :limit
            """);

    /**
     * Reads the messages that a claim on a FIFO queue would deliver. {@code ready} chooses the message groups whose
     * first unexpired message can be delivered. {@code head} reads each group up to the first message that is hidden or
     * too large, which blocks those behind it.
     */
    private static final String PEEK_FIFO = MessageSql.expand("""
            SELECT head.message_group, head.sequence, head.id, head.receive_count, head.first_received_at,
                   head.sent_at, head.source, head.attributes, head.body, head.visible_at, head.attempts
            FROM (
              SELECT message_group, ready_at, first_sequence FROM fifo_message_group AS candidate
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND ready_at <= :now AND ${hasMessages(ready_at)}
                AND (SELECT visible_at <= :now AND ${bytesOf(fifo_delivery)} <= :maxMessageBytes
                     FROM fifo_delivery
                     WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                       AND message_group = candidate.message_group AND sequence >= candidate.first_sequence
                       AND sent_at > :sentAfter
                     ORDER BY sequence LIMIT 1)
              ORDER BY ready_at, first_sequence LIMIT :limit) AS ready
            CROSS JOIN LATERAL (
              SELECT *, bool_and(visible_at <= :now AND ${bytesOf(fifo_delivery)} <= :maxMessageBytes)
                          OVER (ORDER BY sequence) AS deliverable
              FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = ready.message_group
                AND sequence >= ready.first_sequence AND sent_at > :sentAfter
              ORDER BY sequence LIMIT :perGroup) AS head
            WHERE head.deliverable ORDER BY ready.ready_at, ready.first_sequence, head.sequence LIMIT :limit
            """);

    /**
     * Reads the first messages in the order of a claim, until their running total reaches {@code :bytes}, and returns
     * them in the order of sending. PostgreSQL knows the size of a body without reading it, so bodies beyond the limit
     * are never read.
     */
    private static final String BROWSE = MessageSql.expand("""
            SELECT bucket, visible_at, id, receive_count, first_received_at, sent_at, source, channel, attributes, body,
                   attempts
            FROM (
              SELECT *, coalesce(sum(${bytesOf(found)}) OVER (
                          ORDER BY bucket, visible_at, id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0)
                        AS before
              FROM (
                SELECT delivery.bucket, delivery.visible_at, delivery.id, delivery.receive_count,
                       delivery.first_received_at, delivery.sent_at, delivery.source, delivery.channel,
                       delivery.attempts,
                       coalesce(delivery.attributes, payload.attributes) AS attributes,
                       coalesce(delivery.body, payload.body) AS body
                FROM delivery
                LEFT JOIN payload ON delivery.body IS NULL AND payload.queue_id = :queueId AND payload.id = delivery.id
                WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = :consumerGroupId
                  AND delivery.sent_at > :sentAfter
                  AND (delivery.visible_at <= :now
                       OR CASE WHEN delivery.receive_count > 0 THEN :inFlight::boolean ELSE :delayed::boolean END)
                  AND octet_length(coalesce(delivery.body, payload.body))
                      + coalesce(octet_length(coalesce(delivery.attributes, payload.attributes)), 0) <= :maxMessageBytes
                ORDER BY delivery.consumer_group_id, delivery.bucket, delivery.visible_at, delivery.id
                LIMIT :limit) AS found) AS measured
            WHERE before < :bytes ORDER BY id
            """);

    /** Like {@link #BROWSE}. No index has the order of sending across message groups, so it sorts the whole queue. */
    private static final String BROWSE_FIFO = MessageSql.expand("""
            SELECT message_group, sequence, id, receive_count, first_received_at, sent_at, source, attributes, body,
                   visible_at, attempts
            FROM (
              SELECT *, coalesce(sum(${bytesOf(found)}) OVER (
                          ORDER BY sequence ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0) AS before
              FROM (
                SELECT message_group, sequence, id, receive_count, first_received_at, sent_at, source, attributes, body,
                       visible_at, attempts
                FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND sent_at > :sentAfter
                  AND (visible_at <= :now
                       OR CASE WHEN receive_count > 0 THEN :inFlight::boolean ELSE :delayed::boolean END)
                  AND ${bytesOf(fifo_delivery)} <= :maxMessageBytes
                ORDER BY sequence LIMIT :limit) AS found) AS measured
            WHERE before < :bytes ORDER BY sequence
            """);

    /** Counts the messages of a standard queue by state. It includes expired messages, and so needs only the index. */
    private static final String COUNT = """
            SELECT count(*) FILTER (WHERE visible_at <= :now) AS visible,
                   count(*) FILTER (WHERE visible_at > :now AND receive_count > 0) AS in_flight,
                   count(*) FILTER (WHERE visible_at > :now AND receive_count = 0) AS delayed
            FROM delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
            """;

    /** Leaves out expired messages, for which it must read the rows. */
    private static final String COUNT_UNEXPIRED = COUNT + "AND sent_at > :sentAfter\n";

    /**
     * Counts the messages in flight on an SQS standard queue. They have their own buckets, so the backlog is not read.
     */
    private static final String COUNT_IN_FLIGHT = MessageSql.expand("""
            SELECT count(*) AS in_flight FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND bucket IN (${groupedReceivedBucket}, ${receivedBucket}) AND visible_at > :now AND sent_at > :sentAfter
            """);

    private static final String COUNT_CHANNEL = COUNT_UNEXPIRED + "AND bucket = :bucket AND channel = :channel";

    private static final String COUNT_FIFO = """
            SELECT count(*) FILTER (WHERE visible_at <= :now) AS visible,
                   count(*) FILTER (WHERE visible_at > :now AND receive_count > 0) AS in_flight,
                   count(*) FILTER (WHERE visible_at > :now AND receive_count = 0) AS delayed
            FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND sent_at > :sentAfter
            """;

    private static final String COUNT_FIFO_CHANNEL = COUNT_FIFO + "AND message_group = :channel";

    /**
     * Adds up the sizes of bodies and user attributes. Bytes 2 to 5 of the packed attributes hold the size of the user
     * attributes (see {@link PackedAttributes}); the detour through hexadecimal turns them into an integer.
     */
    private static final String SUM_OF_SIZES = """
            coalesce(sum(octet_length(body) + CASE WHEN attributes IS NULL THEN 0
              ELSE ('x' || encode(substring(attributes FROM 2 FOR 4), 'hex'))::bit(32)::int END), 0) AS bytes
            """;

    private static final String SIZE = "SELECT " + SUM_OF_SIZES + """
            FROM (
              SELECT coalesce(delivery.body, payload.body) AS body,
                     coalesce(delivery.attributes, payload.attributes) AS attributes
              FROM delivery
              LEFT JOIN payload ON delivery.body IS NULL AND payload.queue_id = :queueId AND payload.id = delivery.id
              WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = :consumerGroupId
                AND delivery.sent_at > :sentAfter
                AND (:channel::text IS NULL OR delivery.bucket = :bucket AND delivery.channel = :channel)) AS message
            """;

    private static final String SIZE_FIFO = "SELECT " + SUM_OF_SIZES + """
            FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND sent_at > :sentAfter
            """;

    private static final String SIZE_FIFO_CHANNEL = SIZE_FIFO + "AND message_group = :channel";

    private final JdbcClient jdbc;
    private final long maxMessageBytes;

    MessageQueryRepository(JdbcClient jdbc, MemoryBudget memory) {
        this.jdbc = jdbc;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    /** A window, with its index in the caller's list. */
    record NumberedWindow(int position, VisibilityWindow window) {}

    /** The time when the next message in a window becomes visible. */
    record NextVisible(int position, long visibleAt) {}

    /** Returns no result for a window in which no message becomes visible. */
    List<NextVisible> nextVisible(Shard<NumberedWindow> shard) {
        List<VisibilityWindow> windows =
                shard.rows().stream().map(NumberedWindow::window).toList();
        return shard.sql(jdbc, NEXT_VISIBLE)
                .param("position", ints(shard.rows(), NumberedWindow::position))
                .param("consumerGroupId", ints(windows, VisibilityWindow::consumerGroupId))
                .param("bucketing", texts(windows, MessageQueryRepository::bucketing))
                .param(
                        "bucket",
                        ints(
                                windows,
                                window -> window.channel() == null
                                        ? Buckets.DEFAULT
                                        : window.channel().bucket()))
                .param("channel", texts(windows, window -> nameOf(window.channel())))
                .param("after", longs(windows, VisibilityWindow::after))
                .param("until", longs(windows, VisibilityWindow::until))
                .query((row, _) -> new NextVisible(row.getInt("position"), row.getLong("visible_at")))
                .list();
    }

    private static String bucketing(VisibilityWindow window) {
        if (window.queue().isFifo()) {
            return window.channel() == null ? "FIFO" : "FIFO_CHANNEL";
        }
        Bucketing bucketing = window.queue().settings().bucketing();
        return bucketing == Bucketing.CHANNEL && window.channel() == null ? "ANY_CHANNEL" : bucketing.name();
    }

    private static @Nullable String nameOf(@Nullable Channel channel) {
        return channel == null ? null : channel.name();
    }

    /**
     * See {@link MessageQueryService#channels}. Messages sent at {@code sentAfter} or earlier have expired.
     *
     * @param only required in a standard queue, whose channels {@link ChannelListService} lists
     */
    List<String> channels(
            Queue queue, int consumerGroupId, @Nullable String only, String after, int limit, long sentAfter) {
        StatementSpec select;
        if (queue.isFifo()) {
            select = jdbc.sql(FIFO_CHANNELS).param("last", only == null ? MessageSearchRepository.LAST_GROUP : only);
        } else {
            select = jdbc.sql(ONE_CHANNEL)
                    .param("bucket", Channel.named(Objects.requireNonNull(only)).bucket());
        }
        return select.param("queueId", queue.id())
                .param("channel", only)
                .param("after", after)
                .param("limit", limit)
                .param("consumerGroupId", consumerGroupId)
                .param("sentAfter", sentAfter)
                .query((row, _) -> row.getString("channel"))
                .list();
    }

    /** See {@link MessageQueryService#newestId}. */
    long newestId(Queue queue, List<Channel> channels) {
        StatementSpec select = queue.isFifo()
                ? jdbc.sql(NEWEST_FIFO_ID).param("messageGroup", texts(channels, Channel::name))
                : jdbc.sql(NEWEST_ID).param("bucket", ints(channels, Channel::bucket));
        return select.param("queueId", queue.id())
                .param("consumerGroupId", ints(queue.allConsumerGroups(), ConsumerGroup::id))
                .query((row, _) -> row.getLong("id"))
                .single();
    }

    /**
     * Reads the messages that a claim would find first, in the same order.
     *
     * @param sentAfter messages that were sent at this time or earlier have expired
     */
    List<FoundMessage> peek(Queue queue, int consumerGroupId, long now, long sentAfter, int limit) {
        StatementSpec peek = queue.isFifo()
                ? jdbc.sql(PEEK_FIFO).param("perGroup", queue.key().provider().receivesOnePerMessageGroup() ? 1 : limit)
                : jdbc.sql(PEEK);
        return peek.param("queueId", queue.id())
                .param("maxMessageBytes", maxMessageBytes)
                .param("consumerGroupId", consumerGroupId)
                .param("sentAfter", sentAfter)
                .param("now", now)
                .param("limit", limit)
                .query((row, _) -> queue.isFifo() ? fifoMessage(row) : standardMessage(row))
                .list();
    }

    /**
     * Reads the messages of a consumer group in the order of sending. If a standard queue has too many, those that a
     * claim would find last are left out.
     *
     * @param sentAfter messages sent at this time or earlier have expired
     */
    List<FoundMessage> browse(Queue queue, int consumerGroupId, Browse browse, long now, long sentAfter) {
        StatementSpec select = jdbc.sql(queue.isFifo() ? BROWSE_FIFO : BROWSE);
        return select.param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("sentAfter", sentAfter)
                .param("now", now)
                .param("inFlight", browse.inFlight())
                .param("delayed", browse.delayed())
                .param("limit", browse.limit())
                .param("bytes", browse.bytes())
                .param("maxMessageBytes", maxMessageBytes)
                .query((row, _) -> queue.isFifo() ? fifoMessage(row) : standardMessage(row))
                .list();
    }

    private static FoundMessage standardMessage(ResultSet columns) throws SQLException {
        DeliveryRow row = DeliveryRow.read(columns, 0);
        Queued position = Queued.standard(row.bucket(), row.visibleAt(), row.id());
        return new FoundMessage(row.message(), position, row.receiveCount(), row.firstReceivedAt(), row.body().length);
    }

    private static FoundMessage fifoMessage(ResultSet columns) throws SQLException {
        FifoRow row = FifoRow.read(columns, 0);
        Queued position = Queued.fifo(columns.getLong("visible_at"), row.id(), row.sequence(), row.messageGroup());
        return new FoundMessage(row.message(), position, row.receiveCount(), row.firstReceivedAt(), row.body().length);
    }

    /**
     * Counts the messages of a consumer group.
     *
     * @param channel the only channel to count, or null for all
     * @param sentAfter messages sent at this time or earlier have expired and are not counted. 0 counts all messages,
     *     which on a standard queue needs only the index, unless a channel is given
     */
    MessageCounts count(Queue queue, int consumerGroupId, @Nullable Channel channel, long now, long sentAfter) {
        StatementSpec count;
        if (queue.isFifo()) {
            count = inFifo(COUNT_FIFO, COUNT_FIFO_CHANNEL, channel).param("sentAfter", sentAfter);
        } else if (channel != null) {
            count = jdbc.sql(COUNT_CHANNEL)
                    .param("sentAfter", sentAfter)
                    .param("bucket", channel.bucket())
                    .param("channel", channel.name());
        } else {
            count = sentAfter > 0 ? jdbc.sql(COUNT_UNEXPIRED).param("sentAfter", sentAfter) : jdbc.sql(COUNT);
        }
        return count.param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("now", now)
                .query((row, _) ->
                        new MessageCounts(row.getLong("visible"), row.getLong("in_flight"), row.getLong("delayed")))
                .list()
                .getFirst();
    }

    /**
     * Counts the messages in flight without reading others. Only for standard queues without priorities or channels.
     */
    long countInFlight(long queueId, int consumerGroupId, long now, long sentAfter) {
        return jdbc.sql(COUNT_IN_FLIGHT)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("now", now)
                .param("sentAfter", sentAfter)
                .query((row, _) -> row.getLong("in_flight"))
                .list()
                .getFirst();
    }

    /** The size in bytes of the bodies and user attributes of messages sent after the given time. */
    long size(Queue queue, int consumerGroupId, @Nullable Channel channel, long sentAfter) {
        StatementSpec size = queue.isFifo()
                ? inFifo(SIZE_FIFO, SIZE_FIFO_CHANNEL, channel)
                : jdbc.sql(SIZE)
                        .param("bucket", channel == null ? Buckets.DEFAULT : channel.bucket())
                        .param("channel", nameOf(channel));
        return size.param("queueId", queue.id())
                .param("consumerGroupId", consumerGroupId)
                .param("sentAfter", sentAfter)
                .query((row, _) -> row.getLong("bytes"))
                .list()
                .getFirst();
    }

    private StatementSpec inFifo(String forAll, String forChannel, @Nullable Channel channel) {
        return channel == null ? jdbc.sql(forAll) : jdbc.sql(forChannel).param("channel", channel.name());
    }
}
