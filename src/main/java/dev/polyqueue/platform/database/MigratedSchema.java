package dev.polyqueue.platform.database;

import dev.polyqueue.platform.postgres.InitialSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The schema that the migrations produce with Flyway's default settings. It is still validated at every startup. */
final class MigratedSchema implements InitialSchema {

    private static final String SCRIPTS = "classpath:db/migration/*.sql";
    private static final Pattern CREATED = Pattern.compile("(?:CREATE TABLE|CREATE SEQUENCE|RENAME TO) (\\w+)");

    @Override
    public String source() {
        Map<String, String> scripts = new TreeMap<>();
        try {
            for (Resource script : new PathMatchingResourcePatternResolver().getResources(SCRIPTS)) {
                scripts.put(String.valueOf(script.getFilename()), script.getContentAsString(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return scripts.toString();
    }

    /** Recognizes Polyqueue's tables and sequences by any name that they have had. The schema may hold others too. */
    static Predicate<String> ownNames() {
        return CREATED.matcher(new MigratedSchema().source())
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet())::contains;
    }

    @Override
    public void create(String jdbcUrl, String user, String password) {
        new SchemaMigration(new Database(jdbcUrl, user, password), null)
                .migrate(Flyway.configure().dataSource(jdbcUrl, user, password).load());
    }
}
