package dev.polyqueue.engine.applied;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stores the records of applied files. */
@Repository
class AppliedFileRepository {

    private static final String ALL = "SELECT id, name, path, content FROM applied_file ORDER BY applied_at DESC, id";

    private static final String NAMES = "SELECT name FROM applied_file WHERE name IS NOT NULL";

    private static final String SAVE = """
            INSERT INTO applied_file (id, name, path, content, applied_at) VALUES (:id, :name, :path, :content, :now)
            ON CONFLICT (id) DO UPDATE
              SET name = EXCLUDED.name, path = EXCLUDED.path, content = EXCLUDED.content,
                  applied_at = EXCLUDED.applied_at
            """;

    private static final String REVISE = "UPDATE applied_file SET content = :content WHERE id = :id";

    private static final String REMOVE_OLDEST = """
            DELETE FROM applied_file WHERE id IN (
                SELECT id FROM applied_file WHERE name IS NULL AND applied_at <> :now
                ORDER BY applied_at DESC, id OFFSET :kept)
            """;

    private final JdbcClient jdbc;

    AppliedFileRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<AppliedFile> all() {
        return jdbc.sql(ALL)
                .query((row, _) -> new AppliedFile(
                        row.getObject("id", UUID.class),
                        row.getString("name"),
                        row.getString("path"),
                        row.getString("content")))
                .list();
    }

    Set<String> names() {
        return Set.copyOf(
                jdbc.sql(NAMES).query((row, _) -> row.getString("name")).list());
    }

    void save(AppliedFile file, long now) {
        jdbc.sql(SAVE)
                .param("id", file.id())
                .param("name", file.name())
                .param("path", file.path())
                .param("content", file.content())
                .param("now", now)
                .update();
    }

    void revise(AppliedFile file) {
        jdbc.sql(REVISE).param("id", file.id()).param("content", file.content()).update();
    }

    /** @param kept how many records without a name stay besides those that were saved at this time */
    void removeOldest(int kept, long now) {
        jdbc.sql(REMOVE_OLDEST).param("now", now).param("kept", kept).update();
    }
}
