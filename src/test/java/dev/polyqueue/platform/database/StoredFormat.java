package dev.polyqueue.platform.database;

import dev.polyqueue.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a released jar stored, and how it answered for it. {@code scripts/upgrade-fixture.py} records one. */
record StoredFormat(String name) {

    private static final Path DIRECTORY = Path.of("src/test/resources/formats").toAbsolutePath();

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

    /** The oldest first. */
    static List<StoredFormat> all() {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> new StoredFormat("format-" + number))
                .takeWhile(format -> Files.exists(format.file(".sql")))
                .toList();
    }

    static List<StoredFormat> oldestAndNewest() {
        return List.of(all().getFirst(), all().getLast());
    }

    static List<StoredFormat> between() {
        return all().subList(1, all().size() - 1);
    }

    static List<String> schemaOf(TestDatabase database) {
        return database.jdbc().queryForList(SCHEMA, String.class);
    }

    /** @param endpointPort where the subscriptions push to */
    void loadInto(TestDatabase database, int endpointPort) {
        String directory = (DIRECTORY + File.separator).replace("'", "''");
        database.jdbc().execute(read(".sql", endpointPort).replace("/formats.invalid/", directory));
    }

    /** The settings that give a server the queue files that the released jar had, if it had any. */
    String[] settings() {
        String files = Stream.of(file(".named.json"), file(".unnamed.json"))
                .filter(Files::exists)
                .map(Path::toString)
                .collect(Collectors.joining(","));
        return files.isEmpty() ? new String[0] : new String[] {"polyqueue.queues=" + files};
    }

    /** The requests with their answers, each as one line of JSON. */
    List<String> calls(String serverUrl, int endpointPort) {
        return read(".jsonl", endpointPort)
                .replace("server.invalid", URI.create(serverUrl).getAuthority())
                .lines()
                .toList();
    }

    private Path file(String suffix) {
        return DIRECTORY.resolve(name + suffix);
    }

    private String read(String suffix, int endpointPort) {
        try {
            return Files.readString(file(suffix)).replace("endpoint.invalid", "127.0.0.1:" + endpointPort);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
