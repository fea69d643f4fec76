package dev.polyqueue.platform.database;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationVersion;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Compares the schema version that this server was built for with the database's.
 *
 * @param own the version of this server's last migration
 * @param history the quoted name of Flyway's history table
 */
record SchemaVersion(MigrationVersion own, String history) {

    private static final String EXISTS = "SELECT to_regclass(?) IS NOT NULL";
    private static final String APPLIED = "SELECT version FROM %s WHERE version IS NOT NULL";
    private static final String OLDEST_COMPATIBLE =
            "SELECT oldest_compatible_version FROM schema_compatibility WHERE version = ?";

    static SchemaVersion of(Flyway flyway, String history) {
        return new SchemaVersion(
                newest(Stream.of(flyway.info().all())
                        .filter(migration ->
                                migration.isVersioned() && migration.getState().isResolved())
                        .map(MigrationInfo::getVersion)),
                history);
    }

    /** The version of the database's last migration; {@link MigrationVersion#EMPTY} if it has had none. */
    MigrationVersion inDatabase(JdbcClient jdbc) {
        return newest(applied(jdbc).stream());
    }

    /** Whether the schema is this server's own, or each later migration has declared that this server can use it. */
    boolean isUsable(JdbcClient jdbc) {
        List<MigrationVersion> applied = applied(jdbc);
        return applied.contains(own)
                && applied.stream()
                        .filter(version -> version.compareTo(own) > 0)
                        .allMatch(later -> admitsOwn(later, jdbc));
    }

    private List<MigrationVersion> applied(JdbcClient jdbc) {
        return exists(jdbc, history)
                ? jdbc.sql(APPLIED.formatted(history))
                        .query((row, _) -> MigrationVersion.fromVersion(row.getString("version")))
                        .list()
                : List.of();
    }

    private boolean admitsOwn(MigrationVersion migration, JdbcClient jdbc) {
        return exists(jdbc, "schema_compatibility")
                && jdbc.sql(OLDEST_COMPATIBLE)
                        .param(migration.getVersion())
                        .query((row, _) -> MigrationVersion.fromVersion(row.getString(1)))
                        .optional()
                        .filter(oldest -> oldest.compareTo(own) <= 0)
                        .isPresent();
    }

    /** Names both versions, without a final period. */
    String mismatch(MigrationVersion schema) {
        return "has schema version " + schema + ", but this server needs version " + own;
    }

    private static boolean exists(JdbcClient jdbc, String table) {
        return jdbc.sql(EXISTS).param(table).query(Boolean.class).single();
    }

    private static MigrationVersion newest(Stream<MigrationVersion> versions) {
        return versions.max(Comparator.naturalOrder()).orElse(MigrationVersion.EMPTY);
    }
}
