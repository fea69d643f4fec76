package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestPostgres;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** The triggers that keep the total size of all definitions. */
class DefinitionSizeIT {

    private final JdbcTemplate jdbc = TestPostgres.newDatabaseWithTables().jdbc();

    /** A missing column would make the total wrong, and an extra one would slow down resets. */
    @Test
    void anUpdateIsCountedOnlyIfItWritesATextThatHasASize() {
        List<String> measured = jdbc.queryForList("""
                SELECT attrelid::regclass || '.' || attname FROM pg_trigger JOIN pg_attribute ON attrelid = tgrelid
                WHERE tgname = 'count_inserts' AND strpos(pg_get_functiondef('definition_bytes'::regproc), quote_literal(attname)) > 0
                """, String.class);

        assertThat(jdbc.queryForList("""
                SELECT attrelid::regclass || '.' || attname FROM pg_trigger JOIN pg_attribute ON attrelid = tgrelid
                WHERE tgname = 'count_updates' AND attnum = ANY (tgattr)
                """, String.class))
                .contains("queue.tags", "remote_function.endpoint")
                .containsExactlyInAnyOrderElementsOf(measured);
    }

    @Test
    void theTotalFollowsInsertsUpdatesAndDeletes() {
        jdbc.execute("""
                INSERT INTO remote_function (account, region, name, endpoint, attached, allow_empty_answer)
                VALUES ('1', 'r', 'a', 'four', false, false), ('1', 'r', 'b', NULL, false, false)""");
        assertThat(total()).isEqualTo(2 * 512 + 4);
        jdbc.execute("UPDATE remote_function SET endpoint = 'abc'");
        assertThat(total()).isEqualTo(2 * 512 + 6);
        jdbc.execute("DELETE FROM remote_function WHERE name = 'none'");
        assertThat(total()).isEqualTo(2 * 512 + 6);
        jdbc.execute("DELETE FROM remote_function");
        assertThat(total()).isZero();
    }

    private Long total() {
        return jdbc.queryForObject("SELECT sum(bytes) FROM definition_size", Long.class);
    }
}
