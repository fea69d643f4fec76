package dev.polyqueue.platform.database;

import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The oldest schema that can be migrated. Its script was an earlier {@code V1__baseline.sql}, so Flyway knows it by
 * another checksum. {@code V2__unify_formats.sql} adds what it lacks.
 */
final class Format1 {

    private static final int CHECKSUM = 1_202_202_085;
    private static final int BASELINE_CHECKSUM = -1_025_096_063;

    private static final String ADOPT = "UPDATE %s SET checksum = ? WHERE version = '1' AND checksum = ?";

    private Format1() {}

    /** Whether a first migration with this checksum has created this format or today's baseline. */
    static boolean isKnownBaseline(int checksum) {
        return checksum == CHECKSUM || checksum == BASELINE_CHECKSUM;
    }

    /** Lets today's baseline take a backup's rows, if they have this format. The next migration drops the default. */
    static void prepareRestore(Catalog catalog, int checksum) {
        if (checksum == CHECKSUM) {
            catalog.jdbc()
                    .sql("ALTER TABLE " + catalog.qualified("queue") + " ALTER deduplication_ms SET DEFAULT 300000")
                    .update();
        }
    }

    /**
     * Makes Flyway accept the schema, if it has this format. The transaction must then run the remaining migrations.
     *
     * @param history the quoted name of Flyway's history table
     */
    static void adopt(JdbcClient jdbc, String history) {
        jdbc.sql(ADOPT.formatted(history)).params(BASELINE_CHECKSUM, CHECKSUM).update();
    }
}
