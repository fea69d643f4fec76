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

/**
 * Flyway rejects a database if a migration has changed since it ran, so editing one would lock users out.
 */
class MigrationChecksumsTest {

    /** The checksums by file name. Main counts as released, so a migration gets its line when it is added. */
    private static final Map<String, String> LANDED = Map.ofEntries(
            Map.entry("V1__baseline.sql", "c2e64681"),
            Map.entry("V2__unify_formats.sql", "9fde9ba3"),
            Map.entry("V3__applied_file.sql", "cfbed448"),
            Map.entry("V4__definition_limit.sql", "3ecac0bc"),
            Map.entry("V5__receive_identity.sql", "39f928b8"),
            Map.entry("V6__named_files.sql", "87ecde48"),
            Map.entry("V7__attempts.sql", "d6cc6c60"),
            Map.entry("V8__pause.sql", "41d4405a"),
            Map.entry("V9__archive.sql", "41024001"),
            Map.entry("V10__idempotency_key.sql", "a276011a"),
            Map.entry("V11__selection.sql", "e910288f"),
            Map.entry("V12__task_failure.sql", "6835997d"),
            Map.entry("V13__replay_record.sql", "c97a8808"),
            Map.entry("V14__definition_updates.sql", "508357ed"),
            Map.entry("V15__replay_origin.sql", "a8a64ab4"),
            Map.entry("V16__preview.sql", "b2523531"),
            Map.entry("V17__erasure.sql", "365b2192"));

    @Test
    void migrationsAreListedAndNeverChange() throws IOException {
        Map<String, String> actual = new TreeMap<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(Path.of("db/migration"), "V*")) {
            for (Path script : scripts) {
                actual.put(script.getFileName().toString(), checksum(script));
            }
        }

        assertThat(actual)
                .as("Never edit or delete a migration that is on main. Add a new one, and list it in LANDED")
                .isEqualTo(LANDED);
    }

    /** Ignores line endings, as Flyway does. */
    private static String checksum(Path script) throws IOException {
        CRC32 checksum = new CRC32();
        Files.readAllLines(script).forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        return "%08x".formatted(checksum.getValue());
    }
}
