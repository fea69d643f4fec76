package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Slow;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

@Slow
class EmbeddedDatabaseIT {

    @Test
    void aServerThatOpensItsOwnDatabaseForgetsTheKilledOnes() throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(DataDirectory.fresh())) {
            EmbeddedDatabase source = new EmbeddedDatabase(ConnectionSettings.NONE, () -> postgres);
            JdbcTemplate jdbc = new JdbcTemplate(source.open().dataSource());
            jdbc.execute("CREATE TABLE running_server AS SELECT 'killed' AS files");

            source.open();

            assertThat(jdbc.queryForList("SELECT * FROM running_server")).isEmpty();
        }
    }
}
