package dev.polyqueue.engine.transaction;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Reads the size of all stored definitions, which triggers keep in the table {@code definition_size}. */
@Repository
public class DefinitionSizeRepository {

    private static final String GROWS_BEYOND = """
            SELECT (nullif(current_setting('polyqueue.growth', true), '')::bigint > 0 AND sum(bytes) > :limit) IS TRUE
            FROM definition_size
            """;

    private final JdbcClient jdbc;

    DefinitionSizeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Whether the current transaction has added more than it has removed, and the total is now above a limit. */
    boolean growsBeyond(long limit) {
        return jdbc.sql(GROWS_BEYOND).param("limit", limit).query(Boolean.class).single();
    }
}
