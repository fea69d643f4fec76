package dev.polyqueue.platform.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.flywaydb.core.api.MigrationVersion;

/**
 * A backup's table of contents. Anyone can write one, so its names must never become SQL.
 *
 * @param schemaVersion the version of the database's last migration
 * @param baselineChecksum Flyway's checksum of the first migration, which tells the formats of version 1 apart
 * @param sequences each sequence's last value, or 0 if it is unused
 */
public record Manifest(
        MigrationVersion schemaVersion, int baselineChecksum, Map<String, Table> tables, Map<String, Long> sequences) {

    static final String ENTRY = "polyqueue-backup.properties";

    private static final String VERSION = "schema.version";
    private static final String CHECKSUM = "schema.baseline-checksum";
    private static final String COLUMNS = "columns.";
    private static final String ROWS = "rows.";
    private static final String SEQUENCE = "sequence.";

    /** @param columns in the order of each row's fields */
    public record Table(List<String> columns, long rows) {}

    /** The name of the archive's entry that holds a table's rows. */
    static String entryOf(String table) {
        return "tables/" + URLEncoder.encode(table, StandardCharsets.UTF_8) + ".copy";
    }

    void write(OutputStream out) throws IOException {
        Properties all = new Properties();
        all.setProperty(VERSION, schemaVersion.getVersion());
        all.setProperty(CHECKSUM, Integer.toString(baselineChecksum));
        tables.forEach((name, table) -> {
            all.setProperty(COLUMNS + name, String.join(",", table.columns));
            all.setProperty(ROWS + name, Long.toString(table.rows));
        });
        sequences.forEach((name, value) -> all.setProperty(SEQUENCE + name, value.toString()));
        all.store(out, null);
    }

    /** @throws IllegalArgumentException if a value is missing or malformed */
    static Manifest read(InputStream in) throws IOException {
        Properties all = new Properties();
        all.load(in);
        Map<String, Table> tables = new TreeMap<>();
        Map<String, Long> sequences = new TreeMap<>();
        for (String key : all.stringPropertyNames()) {
            if (key.startsWith(COLUMNS)) {
                String name = key.substring(COLUMNS.length());
                List<String> columns = List.of(all.getProperty(key).split(",", -1));
                tables.put(name, new Table(columns, Long.parseLong(all.getProperty(ROWS + name, ""))));
            } else if (key.startsWith(SEQUENCE)) {
                sequences.put(key.substring(SEQUENCE.length()), Long.parseLong(all.getProperty(key)));
            }
        }
        String version = all.getProperty(VERSION, "");
        if (!version.matches("[0-9]{1,18}(\\.[0-9]{1,18}){0,5}")) { // Flyway would also accept words, such as "latest"
            throw new IllegalArgumentException("no schema version");
        }
        return new Manifest(
                MigrationVersion.fromVersion(version),
                Integer.parseInt(all.getProperty(CHECKSUM, "")),
                tables,
                sequences);
    }
}
