package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.store.MessageSql;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Lists the channels of a standard queue. The index has only their buckets, which two channels can share. */
@Repository
class ChannelListRepository {

    /** Reads every message that has a channel. Two ranges leave out the default bucket. */
    private static final String READ_ALL = MessageSql.expand("""
            WITH used AS MATERIALIZED (
              SELECT channel, bucket, count(*) AS messages
              FROM (VALUES (${minBucket}, ${defaultBucket} - 1), (${defaultBucket} + 1, ${maxBucket})) AS span(low, high)
              JOIN delivery ON bucket BETWEEN span.low AND span.high
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND visible_at > :sentAfter AND sent_at > :sentAfter
              GROUP BY channel, bucket)
            SELECT ARRAY(SELECT channel FROM used WHERE channel > :after ORDER BY channel LIMIT :limit) AS page,
                   CASE WHEN (SELECT sum(messages) FROM used) > :large THEN ARRAY(
                     SELECT unnest(array_agg(channel)) FROM used GROUP BY bucket HAVING count(*) > 1) END AS sharing
            """);

    /** Reads only the first unexpired message of each bucket, and of each channel that is known to share one. */
    private static final String READ_FIRST = MessageSql.expand("""
            SELECT DISTINCT first.channel
            FROM (
              SELECT bucket, NULL AS channel
              FROM ${channelBuckets(queue_id = :queueId AND consumer_group_id = :consumerGroupId)} AS used
              UNION ALL
              SELECT * FROM unnest(:bucket::int4[], :channel::text[])) AS wanted
            CROSS JOIN LATERAL (
              SELECT channel FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = wanted.bucket
                AND visible_at > :sentAfter AND sent_at > :sentAfter
                AND (wanted.channel IS NULL OR channel = wanted.channel)
              ORDER BY visible_at, id LIMIT 1) AS first
            WHERE first.channel > :after
            ORDER BY first.channel LIMIT :limit
            """);

    /**
     * @param after the last name of the previous page; empty for the first page
     * @param sentAfter messages sent at this time or earlier have expired
     */
    record Page(long queueId, int consumerGroupId, String after, int limit, long sentAfter) {}

    /** @param sharing if the group is large, all channels that share their bucket */
    record Listing(List<String> page, boolean large, List<Channel> sharing) {}

    private final JdbcClient jdbc;

    ChannelListRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param large the number of messages in channels above which a consumer group is large */
    Listing readAll(Page page, long large) {
        return sql(READ_ALL, page)
                .param("large", large)
                .query((row, _) -> new Listing(
                        names(row, "page").toList(),
                        row.getArray("sharing") != null,
                        names(row, "sharing").map(Channel::named).toList()))
                .single();
    }

    List<String> readFirst(Page page, List<Channel> sharing) {
        return sql(READ_FIRST, page)
                .param("bucket", ints(sharing, Channel::bucket))
                .param("channel", texts(sharing, Channel::name))
                .query((row, _) -> row.getString("channel"))
                .list();
    }

    private StatementSpec sql(String statement, Page page) {
        return jdbc.sql(statement)
                .param("queueId", page.queueId())
                .param("consumerGroupId", page.consumerGroupId())
                .param("after", page.after())
                .param("limit", page.limit())
                .param("sentAfter", page.sentAfter());
    }

    private static Stream<String> names(ResultSet row, String column) throws SQLException {
        Array names = row.getArray(column);
        return names == null ? Stream.empty() : Stream.of((String[]) names.getArray());
    }
}
