package dev.polyqueue.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A standby that takes over may lack the last changes that the nodes have seen on the primary. */
class ClusterRowIT {

    @Test
    void serverNumbersAreNotReusedAfterAFailover() throws SQLException {
        try (Connection connection = TestServer.shared().database().connect()) {
            connection.setAutoCommit(false);
            SingleConnectionDataSource database = new SingleConnectionDataSource(connection, true);
            int known = ClusterRow.join(JdbcClient.create(database)).serverNumber();
            assertThat(ClusterRow.join(JdbcClient.create(database)).serverNumber())
                    .isEqualTo(known + 1);

            JdbcClient.create(database)
                    .sql("UPDATE cluster SET last_server_number = ?,"
                            + " database_started_at = database_started_at - interval '1 day'")
                    .param(known)
                    .update();

            assertThat(ClusterRow.join(JdbcClient.create(database)).serverNumber())
                    .isGreaterThan(known + 1);
            connection.rollback();
        }
    }

    @Test
    @Slow
    void changeNumbersDifferBetweenDatabaseServers() throws SQLException {
        TestDatabase one = TestPostgres.newDatabase();
        try (EmbeddedPostgres other = EmbeddedPostgres.start(DataDirectory.fresh());
                Connection here = one.connect();
                Connection there = DriverManager.getConnection(other.url(), other.username(), other.password())) {
            assertThat(changeNumber(here)).isNotEqualTo(changeNumber(there));
        }
    }

    private static long changeNumber(Connection connection) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        jdbc.sql("CREATE TABLE change_counter AS SELECT 7 AS changes").update();
        return new ChangeCounter(jdbc).read();
    }
}
