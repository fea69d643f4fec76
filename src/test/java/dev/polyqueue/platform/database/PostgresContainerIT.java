package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Runs the server on the official PostgreSQL image, as the compose file does, instead of on the bundled PostgreSQL. */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class PostgresContainerIT {

    @Container
    private static final PostgreSQLContainer POSTGRES = new PostgreSQLContainer("postgres:18");

    @Test
    void theServerStartsAndRestartsOnTheOfficialPostgresImage() {
        TestDatabase database = new TestDatabase(
                POSTGRES.getDatabaseName(), POSTGRES.getJdbcUrl(), POSTGRES.getUsername(), POSTGRES.getPassword());
        for (int start = 1; start <= 2; start++) {
            try (TestServer server = TestServer.on(database)) {
                assertThat(readiness(server)).isEqualTo(200);
            }
        }
    }

    private static int readiness(TestServer server) {
        return Http.get(server.url() + "/actuator/health/readiness").statusCode();
    }
}
