package dev.polyqueue.engine.rollcall;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stores the servers that have started and not stopped. */
@Repository
class RunningServerRepository {

    private static final String JOIN = """
            INSERT INTO running_server (id, files, asked, answered, joined_at)
            VALUES (:id, :files, DEFAULT, DEFAULT, :now)
            ON CONFLICT (id) DO UPDATE
              SET files = EXCLUDED.files, asked = running_server.asked, answered = running_server.answered,
                  joined_at = running_server.joined_at
            """;

    /** Killed servers would otherwise stay until the next roll call, which may never come. */
    private static final String REMOVE_OLDEST = """
            DELETE FROM running_server WHERE id IN (SELECT id FROM running_server ORDER BY joined_at DESC OFFSET :kept)
            """;

    private static final String COLUMNS = "id, files, asked, answered";
    private static final String ASK =
            "UPDATE running_server SET asked = asked + 1 WHERE id <> :id AND strpos(files, :part) > 0 RETURNING "
                    + COLUMNS;
    private static final String ALL = "SELECT " + COLUMNS + " FROM running_server";
    private static final String ONE = ALL + " WHERE id = :id";
    private static final String ANSWER = "UPDATE running_server SET answered = :asked WHERE id = :id";
    private static final String REMOVE = "DELETE FROM running_server WHERE id = :id";

    private static final int MAX_SERVERS = 1_000;

    private final JdbcClient jdbc;

    RunningServerRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Server(UUID id, String files, long asked, long answered) {}

    void join(UUID id, String files, long now) {
        jdbc.sql(JOIN).param("id", id).param("files", files).param("now", now).update();
        jdbc.sql(REMOVE_OLDEST).param("kept", MAX_SERVERS).update();
    }

    List<Server> askAllBut(UUID id, String part) {
        return jdbc.sql(ASK)
                .param("id", id)
                .param("part", part)
                .query(RunningServerRepository::server)
                .list();
    }

    List<Server> all() {
        return jdbc.sql(ALL).query(RunningServerRepository::server).list();
    }

    Optional<Server> find(UUID id) {
        return jdbc.sql(ONE)
                .param("id", id)
                .query(RunningServerRepository::server)
                .optional();
    }

    void answer(Server server) {
        jdbc.sql(ANSWER).param("id", server.id()).param("asked", server.asked()).update();
    }

    void remove(UUID id) {
        jdbc.sql(REMOVE).param("id", id).update();
    }

    private static Server server(ResultSet row, int number) throws SQLException {
        return new Server(
                row.getObject("id", UUID.class), row.getString("files"), row.getLong("asked"), row.getLong("answered"));
    }
}
