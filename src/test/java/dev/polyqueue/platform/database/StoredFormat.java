package dev.polyqueue.platform.database;

import dev.polyqueue.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a released jar stored, and how it answered for it. {@code scripts/upgrade-fixture.py} records one. */
record StoredFormat(String name) {

    private static final Path DIRECTORY = Path.of("src/test/resources/formats");

    /** The schema as text that doesn't depend on the order of a table's columns, which a migration cannot change. */
    private static final String SCHEMA = """
            WITH relation AS (SELECT * FROM pg_class WHERE relnamespace = 'public'::regnamespace)
            SELECT concat_ws(' ', relname, relkind, reloptions, obj_description(oid, 'pg_class'),
                             pg_get_indexdef(oid), pg_get_viewdef(oid)) FROM relation
            UNION ALL
            SELECT concat_ws(' ', relname, attname, format_type(atttypid, atttypmod), attnotnull, attstorage,
                             attcollation::regcollation, pg_get_expr(adbin, adrelid), col_description(attrelid, attnum))
            FROM relation JOIN pg_attribute ON attrelid = relation.oid AND attnum > 0 AND NOT attisdropped
            LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
            UNION ALL
            SELECT concat_ws(' ', conname, pg_get_constraintdef(oid)) FROM pg_constraint
            WHERE conrelid IN (SELECT oid FROM relation) AND contype <> 'n'
            UNION ALL
            SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid IN (SELECT oid FROM relation) AND NOT tgisinternal
            UNION ALL
            SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = 'public'::regnamespace
            """;

    static Stream<StoredFormat> all() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            List<String> names = files.map(file -> file.getFileName().toString().replaceFirst("\\..*", ""))
                    .distinct()
                    .sorted()
                    .toList();
            return names.stream().map(StoredFormat::new);
        }
    }

    static List<String> schemaOf(TestDatabase database) {
        return database.jdbc().queryForList(SCHEMA, String.class);
    }

    /** @param endpointPort where the subscriptions push to */
    void loadInto(TestDatabase database, int endpointPort) {
        database.jdbc().execute(read(".sql", endpointPort));
    }

    /** The requests with their answers, each as one line of JSON. */
    Stream<String> calls(String serverUrl, int endpointPort) {
        return read(".jsonl", endpointPort)
                .replace("server.invalid", URI.create(serverUrl).getAuthority())
                .lines();
    }

    private String read(String suffix, int endpointPort) {
        try {
            return Files.readString(DIRECTORY.resolve(name + suffix))
                    .replace("endpoint.invalid", "127.0.0.1:" + endpointPort);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
