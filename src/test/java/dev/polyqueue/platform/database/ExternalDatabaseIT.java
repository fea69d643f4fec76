package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ExternalDatabaseIT {

    private final TestDatabase database = TestPostgres.newDatabase();

    @Test
    void anAvailableDatabaseIsOpenedWithoutWaiting() throws Exception {
        Database wanted = new Database(database.url(), database.user(), database.password());
        assertThat(new ExternalDatabase(wanted, Duration.ZERO).open()).isEqualTo(wanted);
    }

    @Test
    @Slow
    void theServerWaitsForADatabaseThatIsStarting() {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(DataDirectory.fresh())) {
            Database starting = new Database(postgres.url(), postgres.username(), postgres.password());
            ProcessHandle server = ProcessHandle.of(postgres.pid()).orElseThrow();
            server.destroyForcibly();
            server.onExit().join(); // no connections until the server has been restarted

            assertThat(open(starting, Duration.ofMinutes(1))).isEqualTo(starting);
        }
    }

    @Test
    void theServerGivesUpOnADatabaseAfterTheConfiguredWait() {
        Database nowhere =
                new Database("jdbc:postgresql://127.0.0.1:" + ServerProcess.freePort() + "/q", "u", "hidden");
        assertThatThrownBy(() -> open(nowhere, Duration.ofMillis(700)))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("cannot be reached")
                .hasMessageContaining(nowhere.jdbcUrl())
                .hasMessageNotContaining("hidden");
    }

    @Test
    void theErrorForAnUnknownDatabaseHostNamesIt() {
        Database nowhere = new Database("jdbc:postgresql://nobody.invalid/q", "u", "p");
        assertThatThrownBy(() -> open(nowhere, Duration.ZERO))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("Unknown host nobody.invalid.");
    }

    @Test
    void aWrongDatabasePasswordFailsWithoutWaiting() {
        Database wrong = new Database(database.url(), database.user(), "guess");
        assertThatThrownBy(() -> open(wrong, Duration.ofHours(1)))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("password authentication failed")
                .hasMessageContaining("POLYQUEUE_DATABASE_PASSWORD");
    }

    @Test
    void aMissingDatabasePasswordOrTlsSupportFailsWithoutWaiting() {
        Database open = new Database(database.url(), database.user(), null);
        assertThatThrownBy(() -> open(open, Duration.ofHours(1)))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContainingAll("no password was provided", "POLYQUEUE_DATABASE_PASSWORD");
        Database safe = new Database(database.url() + "?sslmode=require", database.user(), database.password());
        assertThatThrownBy(() -> open(safe, Duration.ofHours(1)))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("does not support SSL")
                .hasMessageNotContaining("UTF-16")
                .hasMessageNotContaining("PASSWORD");
    }

    @Test
    void theErrorForAnUnreadableCertificateNamesTheEncoding(@TempDir Path folder) throws Exception {
        Path root =
                Files.writeString(folder.resolve("ca.pem"), "-----BEGIN CERTIFICATE-----\n", StandardCharsets.UTF_16);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            // The driver reads the file once the server has agreed to TLS
            new Thread(new FutureTask<>(() -> {
                        try (Socket client = server.accept()) {
                            client.getInputStream().readNBytes(8);
                            client.getOutputStream().write('S');
                            return client.getInputStream().read();
                        }
                    }))
                    .start();
            String url = "jdbc:postgresql://127.0.0.1:" + server.getLocalPort() + "/q?sslmode=verify-ca&sslrootcert=";

            assertThatThrownBy(() -> open(new Database(url + root, "u", "p"), Duration.ZERO))
                    .hasMessageContainingAll(root.toString(), "not as UTF-16");
        }
    }

    @Test
    void aMissingDatabaseFailsWithoutWaiting() {
        Database missing = new Database(database.url() + "_missing", database.user(), database.password());
        assertThatThrownBy(() -> open(missing, Duration.ofHours(1)))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("does not exist")
                .hasMessageNotContaining("PASSWORD");
    }

    @Test
    void aRefusedParameterIsNotBlamedOnThePassword() {
        Database wrong =
                new Database(database.url() + "?options=-c%20work_mem=much", database.user(), database.password());
        assertThatThrownBy(() -> open(wrong, Duration.ofHours(1)))
                .hasMessageContaining("invalid value for parameter")
                .hasMessageNotContaining("PASSWORD");
    }

    /** Only some PostgreSQL builds lack Asia/Calcutta, but all lack Java's other name for that zone. */
    @Test
    @Extended
    void theServerConnectsInAnyTimeZoneAndLogsInLocalTime() {
        try (ServerProcess server = ServerProcess.start(database, Map.of(), "-Duser.timezone=IST")) {
            JdbcClient jdbc = JdbcClient.create(
                    new DriverManagerDataSource(database.url(), database.user(), database.password()));
            await().until(() -> jdbc.sql("SELECT EXISTS (SELECT FROM pg_stat_activity"
                            + " WHERE datname = current_database() AND application_name ILIKE 'polyqueue%listen%')")
                    .query(Boolean.class)
                    .single());
            assertThat(server.output()).doesNotContain("TimeZone");
            String lastLogged = server.output().replaceFirst("(?s).*(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d).*", "$1T$2");
            assertThat(LocalDateTime.parse(lastLogged))
                    .isCloseTo(LocalDateTime.now(ZoneId.of("Asia/Kolkata")), within(1, ChronoUnit.HOURS));
        }
    }

    private static Database open(Database database, Duration patience) {
        try {
            return new ExternalDatabase(database, patience).open();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
