package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.archive.ArchiveKey;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Row;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Search;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads a consumer group's archive in the order in which its messages finished. It reads only the wanted period. */
@Repository
class ArchiveSearchRepository {

    private static final String NEWEST_FIRST = step("""
            SELECT finished_at AS visible_at, * FROM archived_message
            WHERE queue_id = :queueId AND archive_id = :archiveId
              AND (finished_at, id) < (:finishedAt, :id) AND finished_at >= :last
            ORDER BY finished_at DESC, id DESC LIMIT :rows
            """);

    private static final String OLDEST_FIRST = step("""
            SELECT finished_at AS visible_at, * FROM archived_message
            WHERE queue_id = :queueId AND archive_id = :archiveId
              AND (finished_at, id) > (:finishedAt, :id) AND finished_at < :last
            ORDER BY finished_at, id LIMIT :rows
            """);

    private static final String FIND = MessageSql.expand("""
            SELECT bucket, finished_at AS visible_at, id, message_group, sequence, receive_count, first_received_at,
                   sent_at, source, channel, attributes, attempts, outcome, replays,
                   CASE WHEN :withBody::boolean THEN body END AS body, octet_length(body) AS body_bytes
            FROM archived_message
            WHERE queue_id = :queueId AND archive_id = :archiveId AND finished_at = :finishedAt AND id = :id
              AND ${bytesOf(archived_message)} <= :maxMessageBytes
            """);

    private final JdbcClient jdbc;
    private final MessageSearchRepository messages;
    private final ArchivePolicy policy;
    private final long maxMessageBytes;

    ArchiveSearchRepository(
            JdbcClient jdbc, MessageSearchRepository messages, ArchivePolicy policy, MemoryBudget memory) {
        this.jdbc = jdbc;
        this.messages = messages;
        this.policy = policy;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    private static String step(String rows) {
        return MessageSearchRepository.step(
                rows,
                "(:outcome IN ('', outcome) OR :outcome = 'REMOVED' AND replay_removed IS TRUE)",
                ", outcome, replays");
    }

    /**
     * Returns the messages that match and the last one that was looked at; empty at the end.
     *
     * @param after null to begin
     * @param rows the maximum number of rows to look at
     */
    List<Row> next(Search search, int archiveId, @Nullable Archived after, int rows, int limit) {
        SearchCriteria criteria = search.criteria();
        ArchiveCriteria wanted = criteria.archive();
        Duration period = policy.periodOf(search.queue());
        long kept = period.isZero() || criteria.withExpired() ? 0 : search.now() - period.toMillis() + 1;
        // No message finishes before it was sent
        long from = Math.max(kept, Math.max(wanted.finishedFrom(), criteria.sentFrom()));
        long until = wanted.finishedUntil();
        boolean newestFirst = criteria.order().isNewestFirst();
        ArchiveKey start = after != null && after.finishedAt() >= from && after.finishedAt() < until
                ? after.key()
                : new ArchiveKey(newestFirst ? until : from, Long.MIN_VALUE);
        if (after != null && (newestFirst ? after.finishedAt() < from : after.finishedAt() >= until)) {
            return List.of();
        }
        StatementSpec select = jdbc.sql(newestFirst ? NEWEST_FIRST : OLDEST_FIRST)
                .param("archiveId", archiveId)
                .param("finishedAt", start.finishedAt())
                .param("id", start.id())
                .param("last", newestFirst ? from : until)
                .param("outcome", Objects.toString(wanted.outcome(), ""));
        return messages.read(select, search, rows, limit, ArchiveSearchRepository::found);
    }

    Optional<FoundMessage> find(Queue queue, int archiveId, ArchiveKey key, boolean withBody) {
        return jdbc.sql(FIND)
                .param("queueId", queue.id())
                .param("archiveId", archiveId)
                .param("finishedAt", key.finishedAt())
                .param("id", key.id())
                .param("withBody", withBody)
                .param("maxMessageBytes", maxMessageBytes)
                .query(ArchiveSearchRepository::found)
                .optional();
    }

    static FoundMessage found(ResultSet row, int number) throws SQLException {
        FoundMessage stored = MessageSearchRepository.found(row);
        Message message = stored.message();
        ReplayOrigin origin = ReplayOrigin.of(message.id(), message.sequence(), message.attributes());
        long sequence = message.messageGroup() == null ? origin.id() : origin.sequence();
        return new FoundMessage(
                message,
                new Archived(row.getInt("replays"), row.getLong("visible_at"), message.id(), sequence, origin.id()),
                stored.receiveCount(),
                stored.firstReceivedAt(),
                stored.size(),
                ArchiveOutcome.valueOf(row.getString("outcome")));
    }
}
