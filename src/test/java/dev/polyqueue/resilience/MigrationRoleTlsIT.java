package dev.polyqueue.resilience;

import static dev.polyqueue.platform.database.CommandSettings.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Slow
@EnabledOnOs(OS.LINUX)
class MigrationRoleTlsIT {

    /** By default, the driver logs in again without TLS if PostgreSQL rejects it with TLS. */
    private static final String ACCESS = """
            hostssl all plain 127.0.0.1/32 reject
            host all all 127.0.0.1/32 trust
            """;

    private final Progress progress = new Progress(new PrintWriter(Writer.nullWriter()));

    @Test
    void theMigrationRoleNeverLogsInWithoutTlsIfTheDriverPropertiesRequireIt(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("shop.backup");
        try (DatabaseCommands commands = new DatabaseCommands(settings(TestPostgres.newDatabaseWithTables()))) {
            commands.backup(file, progress);
        }
        InstalledPostgres installed = new InstalledPostgres();
        try {
            TestDatabase target = installed.create("restored");
            target.jdbc().execute("CREATE ROLE plain LOGIN SUPERUSER; CREATE ROLE encrypted LOGIN SUPERUSER");
            offerTls(installed.directory() + "/data", target);

            assertThatThrownBy(() -> restoreAs("plain", target, file)).hasMessageContaining("pg_hba.conf rejects");
            assertThat(restoreAs("encrypted", target, file)).startsWith("Restored");
        } finally {
            installed.stop();
        }
    }

    private static void offerTls(String data, TestDatabase database) throws Exception {
        InstalledPostgres.run(
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout %1$s/server.key -out %1$s/server.crt"
                        .formatted(data)
                        .split(" "));
        Files.writeString(Path.of(data, "pg_hba.conf"), ACCESS);
        database.jdbc().execute("ALTER SYSTEM SET ssl = on");
        database.jdbc().execute("SELECT pg_reload_conf()");
        await().until(() -> "on".equals(database.jdbc().queryForObject("SHOW ssl", String.class)));
    }

    private String restoreAs(String role, TestDatabase target, Path file) {
        try (DatabaseCommands commands = new DatabaseCommands(settings(target)
                .withProperty("spring.datasource.hikari.data-source-properties.sslmode", "require")
                .withProperty("spring.flyway.user", role))) {
            return commands.restore(file, progress);
        }
    }
}
