package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordFileIT {

    @TempDir
    private Path directory;

    @Test
    void eachConnectionReadsTheFileAgain() throws IOException, SQLException {
        TestDatabase target = TestPostgres.newDatabase();
        Path file = Files.writeString(directory.resolve("password"), "\uFEFF" + target.password() + "\r\n");
        Database coordinator = new Database(target.url(), target.user(), null).withPasswordFile(file.toString());
        Database node = coordinator.at(
                URI.create(target.url().substring("jdbc:".length())).getAuthority());
        coordinator.connect().close();

        Files.delete(file);
        assertThatThrownBy(node::connect)
                .hasMessage("The file " + file + " in POLYQUEUE_DATABASE_PASSWORD_FILE does not exist")
                .satisfies(failure -> assertThat(Outage.of(failure)).isEqualTo(Outage.PASSWORD_REFUSED));

        Files.writeString(file, target.password(), StandardCharsets.UTF_16);
        node.connect().close();
    }

    @Test
    void aFileWithoutAPasswordIsRefusedAtStartup() throws IOException {
        assertRefused(directory.resolve("missing"), "does not exist");
        assertRefused(directory, "is not a regular file");
        assertRefused(Files.writeString(directory.resolve("empty"), "\n"), "is empty");
        assertRefused(Files.write(directory.resolve("large"), new byte[65_537]), "is larger than 64 KiB");
        assertRefused(Files.write(directory.resolve("binary"), new byte[] {-1}), "is not valid UTF-8");
    }

    @Test
    void aSecondSourceForThePasswordIsRefused() throws IOException {
        String file = Files.writeString(directory.resolve("password"), "p").toString();
        for (Database database : List.of(
                DatabaseUrl.parse("postgres://db/q", "u", "p"),
                DatabaseUrl.parse("postgres://u:p@db/q", null, null),
                DatabaseUrl.parse("postgres://db/q?password=p", null, null),
                DatabaseUrl.parse("postgres://db/q?authenticationPluginClassName=Other", null, null))) {
            assertThatThrownBy(() -> database.withPasswordFile(file)).hasMessageContaining("also supplies a password");
        }
    }

    private static void assertRefused(Path file, String reason) {
        assertThatThrownBy(() -> new Database("jdbc:postgresql://db/q", "u", null).withPasswordFile(file.toString()))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContainingAll(file.toString(), reason);
    }
}
