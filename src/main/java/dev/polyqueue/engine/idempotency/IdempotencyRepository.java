package dev.polyqueue.engine.idempotency;

import dev.polyqueue.engine.idempotency.KeyClaim.Answer;
import dev.polyqueue.engine.idempotency.KeyClaim.Granted;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Stores idempotency keys and their answers. */
@Repository
class IdempotencyRepository {

    private static final String INSERT = """
            INSERT INTO idempotency_key
              (id, request, account, attempt, created_at, alive_until, status, content_type, body)
            VALUES (:id, :request, :account, :attempt, :now, :aliveUntil, NULL, NULL, NULL)
            ON CONFLICT (id) DO NOTHING
            """;

    private static final String FIND = """
            SELECT request, alive_until, status IS NOT NULL AS answered, coalesce(octet_length(body), 0) AS bytes
            FROM idempotency_key WHERE id = :id
            """;

    private static final String FIND_ANSWER = """
            SELECT status, content_type, body FROM idempotency_key
            WHERE id = :id AND request = :request AND status IS NOT NULL
            """;

    private static final String OWN = " WHERE id = :id AND attempt = :attempt";
    private static final String EXTEND =
            "UPDATE idempotency_key SET alive_until = :aliveUntil" + OWN + " AND alive_until > 0";
    private static final String ANSWER =
            "UPDATE idempotency_key SET alive_until = 0, status = :status, content_type = :type, body = :body" + OWN;
    private static final String ABANDON = "UPDATE idempotency_key SET alive_until = 0" + OWN;
    private static final String RELEASE = "DELETE FROM idempotency_key" + OWN;

    /** Deletes the expired keys, and the oldest of the others until the rest fit. A running attempt keeps its key. */
    private static final String DELETE_OLD = """
            DELETE FROM idempotency_key
            WHERE alive_until < :now AND created_at <= greatest(:expired, (
              SELECT max(created_at) FROM (
                SELECT created_at, sum(greatest(octet_length(body), :minBytes)) OVER (ORDER BY created_at DESC) AS total
                FROM idempotency_key) AS newest
              WHERE total > :maxBytes))
            """;

    private final JdbcClient jdbc;

    IdempotencyRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param bytes the answer's size */
    record StoredKey(String request, long aliveUntil, boolean answered, long bytes) {}

    /** Returns false if the key is taken. */
    boolean insert(KeyedRequest request, Granted claim, long now, long aliveUntil) {
        return own(INSERT, claim)
                        .param("request", request.digest())
                        .param("account", request.account())
                        .param("now", now)
                        .param("aliveUntil", aliveUntil)
                        .update()
                > 0;
    }

    Optional<StoredKey> find(String id) {
        return jdbc.sql(FIND)
                .param("id", id)
                .query((row, _) -> new StoredKey(
                        row.getString("request"),
                        row.getLong("alive_until"),
                        row.getBoolean("answered"),
                        row.getLong("bytes")))
                .optional();
    }

    Optional<KeyClaim> findAnswer(KeyedRequest request) {
        return jdbc.sql(FIND_ANSWER)
                .param("id", request.id())
                .param("request", request.digest())
                .<KeyClaim>query((row, _) ->
                        new Answer(row.getInt("status"), row.getString("content_type"), row.getBytes("body")))
                .optional();
    }

    int extend(Granted claim, long aliveUntil) {
        return own(EXTEND, claim).param("aliveUntil", aliveUntil).update();
    }

    int answer(Granted claim, Answer answer) {
        return own(ANSWER, claim)
                .param("status", answer.status())
                .param("type", answer.contentType())
                .param("body", answer.body())
                .update();
    }

    int abandon(Granted claim) {
        return own(ABANDON, claim).update();
    }

    int release(Granted claim) {
        return own(RELEASE, claim).update();
    }

    /** @param minBytes what a key counts for if its answer is smaller */
    int deleteOld(long now, long expired, int minBytes, long maxBytes) {
        return jdbc.sql(DELETE_OLD)
                .param("now", now)
                .param("expired", expired)
                .param("minBytes", minBytes)
                .param("maxBytes", maxBytes)
                .update();
    }

    private StatementSpec own(String sql, Granted claim) {
        return jdbc.sql(sql).param("id", claim.id()).param("attempt", claim.attempt());
    }
}
