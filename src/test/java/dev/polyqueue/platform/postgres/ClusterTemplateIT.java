package dev.polyqueue.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.cache.UserCache;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

@Extended
class ClusterTemplateIT {

    @TempDir
    private Path cache;

    private int migrations;

    private final InitialSchema schema = new InitialSchema() {
        @Override
        public String source() {
            return "prepared";
        }

        @Override
        public void create(String jdbcUrl, String user, String password) {
            migrations++;
            new JdbcTemplate(new DriverManagerDataSource(jdbcUrl, user, password))
                    .execute("CREATE TABLE prepared AS SELECT 42 AS x");
        }
    };

    @Test
    void aCopyHasTheSchemaButItsOwnPassword() throws IOException {
        try (EmbeddedPostgres first = start(DataDirectory.fresh())) {
            jdbc(first).execute("UPDATE prepared SET x = 43; CHECKPOINT");
            try (EmbeddedPostgres copy = start(DataDirectory.fresh())) {
                assertThat(migrations).isOne();
                assertThat(query(copy, "TABLE prepared")).isEqualTo("42");
                assertThatThrownBy(() -> DriverManager.getConnection(copy.url(), copy.username(), first.password()))
                        .hasMessageContaining("password authentication failed");
                assertThat(Files.getPosixFilePermissions(copy.data().resolve("global/pg_control")))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
            assertThat(Binaries.beside(Files.createFile(cache.resolve("entries/embedded.jar")), Binaries.name()))
                    .as("programs beside the Java client's copy of the jar")
                    .isEmpty();
            String verifier = query(first, "SELECT rolpassword FROM pg_authid WHERE rolname = current_user");
            assertThat(new String(Files.readAllBytes(file("cluster\\.tar")), StandardCharsets.ISO_8859_1))
                    .matches(
                            text -> !text.contains(first.password()) && !text.contains(verifier),
                            "has no password in use");
        }
    }

    @Test
    void aDamagedCacheIsRepairedAndADeletedOneHarmsNoData() throws IOException {
        start(emptyDirectory()).close();
        for (String name : new String[] {"cluster\\.tar", "programs\\.tar"}) {
            try (RandomAccessFile archive = new RandomAccessFile(file(name).toFile(), "rw")) {
                archive.setLength(1 << 20);
            }
        }

        Path directory = emptyDirectory();
        try (EmbeddedPostgres postgres = start(directory)) {
            assertThat(migrations).isEqualTo(2);
            assertThat(Files.size(file("programs\\.tar"))).isGreaterThan(1 << 20);
            FileSystemUtils.deleteRecursively(cache.resolve("entries"));
            jdbc(postgres).execute("DO $$ BEGIN UPDATE prepared SET x = 43; END $$"); // loads a library
        }
        try (EmbeddedPostgres postgres = start(directory)) {
            assertThat(query(postgres, "TABLE prepared")).isEqualTo("43");
        }
    }

    @Test
    void durableDataIsNeverACopy() {
        String identifier = "SELECT system_identifier FROM pg_control_system()";
        try (EmbeddedPostgres first = EmbeddedPostgres.start(DataDirectory.fresh());
                EmbeddedPostgres second = EmbeddedPostgres.start(DataDirectory.fresh())) {
            assertThat(query(first, identifier)).isNotEqualTo(query(second, identifier));
        }
    }

    private EmbeddedPostgres start(Path directory) {
        return EmbeddedPostgres.startDisposable(
                directory, schema, UserCache.open(cache).orElseThrow());
    }

    private static Path emptyDirectory() throws IOException {
        Path directory = DataDirectory.fresh();
        Files.delete(directory.resolve("bin"));
        return directory;
    }

    private Path file(String name) throws IOException {
        return Directories.list(cache).stream()
                .filter(path -> path.getFileName().toString().matches(name))
                .findAny()
                .orElseThrow();
    }

    private static String query(EmbeddedPostgres postgres, String sql) {
        return jdbc(postgres).queryForObject(sql, String.class);
    }

    private static JdbcTemplate jdbc(EmbeddedPostgres postgres) {
        return new JdbcTemplate(new DriverManagerDataSource(postgres.url(), postgres.username(), postgres.password()));
    }
}
