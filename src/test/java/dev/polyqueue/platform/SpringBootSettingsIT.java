package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalManagementPort;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * The server is an ordinary Spring Boot application: it runs under {@code @SpringBootTest}, and Spring Boot's settings
 * work. Isolated, because the logging system cannot be set up while another server starts.
 */
@Isolated
@DirtiesContext
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "server.server-header=queues",
            "spring.datasource.hikari.maximum-pool-size=7",
            "spring.datasource.hikari.data-source-properties.currentSchema=own",
            "spring.flyway.table=migrations",
            "spring.flyway.installed-by=somebody",
            "management.server.port=0",
            "management.endpoints.web.base-path=/manage"
        })
class SpringBootSettingsIT {

    private static TestDatabase database;

    @LocalServerPort
    private int port;

    @LocalManagementPort
    private int managementPort;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        database = TestPostgres.newDatabase();
        database.jdbc().execute("CREATE SCHEMA own");
        properties.add("spring.datasource.url", database::url);
        properties.add("spring.datasource.username", database::user);
        properties.add("spring.datasource.password", database::password);
        properties.add("spring.flyway.user", database::user); // so that migrations have their own connection
        properties.add("spring.flyway.password", database::password);
        properties.add("spring.autoconfigure.exclude", TestServer::autoConfigurationsOfTestLibraries);
    }

    @Test
    void queuesAreStoredWhereTheDataSourceSettingsSay() {
        assertThat(get(port, "/?Action=CreateQueue&QueueName=orders").statusCode())
                .isEqualTo(200);

        assertThat(database.jdbc().queryForList("SELECT name FROM own.queue", String.class))
                .containsExactly("orders");
    }

    @Test
    void theTestToolsAreOffAsWithAnyDatabaseOfYourOwn() {
        assertThat(get(port, "/_polyqueue/clock").statusCode()).isEqualTo(404);
    }

    @Test
    void hikariSettingsReachThePool() {
        assertThat(get(managementPort, "/manage/prometheus").body())
                .contains("hikaricp_connections_max{pool=\"polyqueue\"} 7.0");
    }

    @Test
    void flywaySettingsReachTheMigration() {
        assertThat(database.jdbc().queryForList("SELECT DISTINCT installed_by FROM own.migrations", String.class))
                .containsExactly("somebody");
    }

    @Test
    void serverSettingsReachTomcat() {
        assertThat(get(port, "/?Action=ListQueues").headers().firstValue("Server"))
                .contains("queues");
    }

    @Test
    void theActuatorMovesToTheManagementPortAndTheApisDoNot() {
        assertThat(get(managementPort, "/manage/health/readiness").statusCode()).isEqualTo(200);
        assertThat(get(port, "/manage/health/readiness").statusCode()).isNotEqualTo(200);
        assertThat(get(managementPort, "/?Action=ListQueues").statusCode()).isBetween(400, 499);
    }

    private static HttpResponse<String> get(int port, String path) {
        return Http.get("http://localhost:" + port + path);
    }
}
