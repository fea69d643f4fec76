package dev.polyqueue.platform.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationVersion;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * What tells this build from others.
 *
 * @param commit abbreviated; null if the sources were not in a Git checkout
 * @param schemaVersion the version of its last migration
 */
public record Build(String version, @Nullable String commit, MigrationVersion schemaVersion) {

    /** Reads the files that the build has written. Needs no Spring context. */
    public static Build current() {
        try {
            return new Build(
                    String.valueOf(property("application.properties", "spring.application.version")),
                    property("git.properties", "git.commit.id.abbrev"),
                    lastMigration());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable String property(String file, String name) throws IOException {
        ClassPathResource resource = new ClassPathResource(file);
        return resource.exists()
                ? PropertiesLoaderUtils.loadProperties(resource).getProperty(name)
                : null;
    }

    private static MigrationVersion lastMigration() throws IOException {
        return Stream.of(new PathMatchingResourcePatternResolver().getResources("classpath:db/migration/V*__*.sql"))
                .map(script -> String.valueOf(script.getFilename()))
                .map(name -> MigrationVersion.fromVersion(name.substring(1, name.indexOf("__"))))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Such as {@code 1.0.0 (commit 41780df6, schema version 2)}. */
    String describe() {
        return version + " (" + (commit == null ? "" : "commit " + commit + ", ") + "schema version " + schemaVersion
                + ")";
    }
}
