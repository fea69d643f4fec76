package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Flyway refuses a database that has run another text of a migration, so any edit would lock users out. */
class MigrationChecksumsTest {

    private static final Map<String, String> CHECKSUMS = Map.of(
            "V1__baseline.sql",
            "581b3caf",
            "V2__functions.sql",
            "de332031",
            "V3__created_functions.sql",
            "c53ff8bf",
            "V4__dead_letter_index.sql",
            "fc4ed025",
            "V5__message_view.sql",
            "33581859",
            "V6__reused_ids.sql",
            "e53619e5",
            "V7__no_snapshots.sql",
            "b4c01a7a",
            "V8__templates.sql",
            "3ae26625");

    @Test
    void versionedMigrationsNeverChange() throws IOException {
        Map<String, String> actual = new TreeMap<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(Path.of("db/migration"), "V*")) {
            for (Path script : scripts) {
                actual.put(script.getFileName().toString(), checksum(script));
            }
        }

        assertThat(actual)
                .as("Do not edit or delete a migration. Write a new one, and add its checksum to this test")
                .containsExactlyInAnyOrderEntriesOf(CHECKSUMS);
    }

    /** Ignores line endings, as Flyway does. */
    private static String checksum(Path script) throws IOException {
        CRC32 checksum = new CRC32();
        Files.readAllLines(script).forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        return "%08x".formatted(checksum.getValue());
    }
}
