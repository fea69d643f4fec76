package dev.polyqueue.platform.database;

import static dev.polyqueue.platform.database.SchemaMigration.quoted;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Lists what a schema contains, so that backups need no code for a new table, column or sequence.
 *
 * @param history the name of Flyway's history table
 */
record Catalog(JdbcClient jdbc, String schema, String history) {

    /** Leaves out the tables that belong to an extension, and the columns that PostgreSQL computes. */
    private static final String TABLES = """
            SELECT relname, has_table_privilege(pg_class.oid, 'SELECT') AS readable,
              ARRAY(SELECT attname::text FROM pg_attribute
                    WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
                    ORDER BY attnum) AS columns
            FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relkind = 'r' AND NOT EXISTS (
              SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
            ORDER BY relname
            """;

    private static final String SEQUENCES =
            "SELECT sequencename, coalesce(last_value, 0) AS last_value FROM pg_sequences WHERE schemaname = ?";

    private static final String FOREIGN_KEYS = """
            SELECT relname, conname, pg_get_constraintdef(pg_constraint.oid) AS definition
            FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid
            JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND contype = 'f' AND conparentid = 0
            """;

    record Table(String name, List<String> columns, boolean readable) {}

    record ForeignKey(String table, String name, String definition) {}

    /** The schema that the connection's search path selects. */
    static Catalog of(JdbcClient jdbc, String history) {
        return new Catalog(jdbc, SearchPath.of(jdbc).schema(), history);
    }

    boolean hasHistory() {
        return allTables().stream().anyMatch(table -> table.name.equals(history));
    }

    /** All tables but Flyway's history. */
    List<Table> tables() {
        return allTables().stream().filter(table -> !table.name.equals(history)).toList();
    }

    private List<Table> allTables() {
        return jdbc.sql(TABLES)
                .param(schema)
                .query((row, n) -> new Table(
                        row.getString("relname"),
                        List.of((String[]) row.getArray("columns").getArray()),
                        row.getBoolean("readable")))
                .list();
    }

    /** Each sequence's last value, or 0 if it is unused. */
    Map<String, Long> sequences() {
        Map<String, Long> values = new TreeMap<>();
        jdbc.sql(SEQUENCES).param(schema).query(row -> {
            values.put(row.getString("sequencename"), row.getLong("last_value"));
        });
        return values;
    }

    List<ForeignKey> foreignKeys() {
        return jdbc.sql(FOREIGN_KEYS)
                .param(schema)
                .query((row, n) ->
                        new ForeignKey(row.getString("relname"), row.getString("conname"), row.getString("definition")))
                .list();
    }

    /** A table's or sequence's name as SQL. */
    String qualified(String name) {
        return quoted(schema) + "." + quoted(name);
    }

    /** @param direction {@code TO STDOUT} or {@code FROM STDIN} */
    String copy(String table, List<String> columns, String direction) {
        // Bodies would be twice as long as text. The binary form of our types is the same in all PostgreSQL versions
        return "COPY %s (%s) %s (FORMAT binary)"
                .formatted(
                        qualified(table),
                        columns.stream().map(SchemaMigration::quoted).collect(Collectors.joining(", ")),
                        direction);
    }
}
