package dev.polyqueue.platform.database;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.DigestUtils;

/**
 * A connection's search path, which selects the schema for Polyqueue's tables. A database can hold one installation in
 * each schema.
 *
 * @param setting the value of {@code search_path}
 * @param current the first schema in the path that exists and that the user may use; null if there is none
 */
record SearchPath(String setting, @Nullable String current) {

    private static final String DEFAULT_SCHEMA = "public";
    private static final Pattern ENTRY = Pattern.compile("\"(?:[^\"]|\"\")*\"|[^,\\s]+");

    /** Short enough that names derived from it stay within PostgreSQL's 63 bytes. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[a-z0-9_]{1,40}");

    static SearchPath of(JdbcClient jdbc) {
        return jdbc.sql("SELECT current_setting('search_path') AS setting, current_schema() AS current")
                .query((row, _) -> new SearchPath(row.getString("setting"), row.getString("current")))
                .single();
    }

    /** The schema for the tables, even if it does not exist yet. */
    String schema() {
        return current != null
                ? current
                : schemas(setting).stream()
                        .filter(name -> !name.isEmpty() && !name.equals("$user"))
                        .findFirst()
                        .orElse(DEFAULT_SCHEMA);
    }

    /** The first schema in the path, if PostgreSQL skips it for a later one because it is missing or forbidden. */
    Optional<String> skipped() {
        return schemas(setting).stream()
                .findFirst()
                .filter(first -> current != null && !first.equals(current) && !first.equals("$user"));
    }

    /** Whether another value of {@code search_path} lists the same schemas. */
    boolean matches(String other) {
        return schemas(setting).equals(schemas(other));
    }

    /**
     * Names this installation in the namespaces that all schemas of a database share: notification channels and
     * application names. The result needs no quotes in SQL.
     */
    String installationName() {
        String schema = schema();
        if (schema.equals(DEFAULT_SCHEMA)) {
            return Database.APPLICATION_NAME;
        }
        return Database.APPLICATION_NAME + "_"
                + (PLAIN_NAME.matcher(schema).matches()
                        ? schema
                        : DigestUtils.md5DigestAsHex(schema.getBytes(StandardCharsets.UTF_8)));
    }

    private static List<String> schemas(String setting) {
        return ENTRY.matcher(setting)
                .results()
                .map(MatchResult::group)
                .map(entry -> entry.length() > 1 && entry.startsWith("\"")
                        ? entry.substring(1, entry.length() - 1).replace("\"\"", "\"")
                        : entry.toLowerCase(Locale.ROOT))
                .toList();
    }
}
