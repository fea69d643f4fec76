package dev.polyqueue.platform.database;

import static dev.polyqueue.platform.database.SchemaMigration.quoted;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.flywaydb.core.api.configuration.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Lists what a schema contains, so that backups need no code for a new table, column or sequence.
 *
 * @param history the name of Flyway's history table
 */
record Catalog(JdbcClient jdbc, String schema, String history) {

    /** Leaves out the tables that belong to an extension, and the columns that PostgreSQL computes. */
    private static final String TABLES = """
            SELECT relname,
              ARRAY(SELECT attname::text FROM pg_attribute
                    WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
                    ORDER BY attnum) AS columns
            FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relkind = 'r' AND NOT EXISTS (
              SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
            ORDER BY relname
            """;

    private static final String SEQUENCES = "SELECT sequencename FROM pg_sequences WHERE schemaname = ?";

    /** Fails without the privilege, where {@code pg_sequences} would show an unused sequence. */
    private static final String LAST_VALUE = "SELECT CASE WHEN is_called THEN last_value ELSE last_value - 1 END FROM ";

    private static final String OWNED_LIKE_HISTORY = """
            SELECT other.relname FROM pg_class AS history JOIN pg_class AS other USING (relnamespace, relowner)
            WHERE history.oid = ?::regclass
            """;

    private static final String FOREIGN_KEYS = """
            SELECT relname, conname, pg_get_constraintdef(pg_constraint.oid) AS definition
            FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid
            JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND contype = 'f' AND conparentid = 0
            """;

    record Table(String name, List<String> columns) {}

    record ForeignKey(String table, String name, String definition) {}

    /** The schema that Flyway's settings or else the connection's search path select. */
    static Catalog of(JdbcClient jdbc, Configuration flyway) {
        String schema = SchemaMigration.flywaySchema(flyway);
        return new Catalog(jdbc, schema == null ? SearchPath.of(jdbc).schema() : schema, flyway.getTable());
    }

    boolean hasHistory() {
        return allTables().stream().anyMatch(table -> table.name.equals(history));
    }

    /** The tables with these names, but never Flyway's history. */
    List<Table> tables(Predicate<String> names) {
        return allTables().stream()
                .filter(table -> names.test(table.name) && !table.name.equals(history))
                .toList();
    }

    private List<Table> allTables() {
        return jdbc.sql(TABLES)
                .param(schema)
                .query((row, _) -> new Table(row.getString("relname"), List.of((String[])
                        row.getArray("columns").getArray())))
                .list();
    }

    List<String> sequences(Predicate<String> names) {
        return names(SEQUENCES, schema).stream().filter(names).toList();
    }

    /** The value before the sequence's next one, which is 0 if it is unused. */
    long lastValue(String sequence) {
        return jdbc.sql(LAST_VALUE + qualified(sequence)).query(Long.class).single();
    }

    /** The names of the tables and sequences that belong to the role which migrates the schema. */
    List<String> ownedLikeHistory() {
        return names(OWNED_LIKE_HISTORY, qualified(history));
    }

    private List<String> names(String query, String parameter) {
        return jdbc.sql(query)
                .param(parameter)
                .query((row, _) -> row.getString(1))
                .list();
    }

    List<ForeignKey> foreignKeys() {
        return jdbc.sql(FOREIGN_KEYS)
                .param(schema)
                .query((row, _) ->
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
