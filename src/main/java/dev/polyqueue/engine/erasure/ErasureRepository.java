package dev.polyqueue.engine.erasure;

import dev.polyqueue.engine.erasure.Erasure.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stores erasures. Its times are epoch milliseconds of the service's clock. */
@Repository
class ErasureRepository {

    private static final String INSERT = """
            INSERT INTO erasure (id, owner, status, progressed_at, details) VALUES (:id, :owner, :status, :now, :details)
            """;

    private static final String FIND = """
            SELECT owner, details,
                   CASE WHEN status IN ('COUNTING', 'RUNNING') AND progressed_at < :aliveSince THEN 'FAILED'
                        ELSE status END AS status
            FROM erasure WHERE id = :id
            """;

    private static final String CHANGE = """
            UPDATE erasure SET status = :next, progressed_at = :now, details = coalesce(:details::text, details)
            WHERE id = :id AND status = :current
            """;

    private static final String DISCARD = "DELETE FROM erasure WHERE id = :id AND status IN ('COUNTING', 'READY')";
    private static final String DELETE_IDLE = "DELETE FROM erasure WHERE progressed_at < :before";

    private final JdbcClient jdbc;

    ErasureRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void insert(Erasure erasure, long now) {
        jdbc.sql(INSERT)
                .param("id", erasure.id())
                .param("owner", erasure.owner())
                .param("status", erasure.status().name())
                .param("now", now)
                .param("details", erasure.details())
                .update();
    }

    /** @param aliveSince one whose work has not progressed since then has failed */
    Optional<Erasure> find(String id, long aliveSince) {
        return jdbc.sql(FIND)
                .param("id", id)
                .param("aliveSince", aliveSince)
                .query((row, _) -> new Erasure(
                        id, row.getString("owner"), Status.valueOf(row.getString("status")), row.getString("details")))
                .optional();
    }

    boolean change(String id, Status current, Status next, @Nullable String details, long now) {
        return jdbc.sql(CHANGE)
                        .param("id", id)
                        .param("current", current.name())
                        .param("next", next.name())
                        .param("details", details)
                        .param("now", now)
                        .update()
                > 0;
    }

    boolean discard(String id) {
        return jdbc.sql(DISCARD).param("id", id).update() > 0;
    }

    void deleteIdle(long before) {
        jdbc.sql(DELETE_IDLE).param("before", before).update();
    }
}
