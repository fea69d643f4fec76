package dev.polyqueue.engine.function;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Tells which functions and mappings have changed, without reading them. A row's version is {@code xmin}, the
 * transaction that last wrote it, so bulk statements change it too.
 */
@Repository
class FunctionVersionRepository {

    private static final String MAPPINGS = "SELECT id, xmin::text AS version FROM event_source_mapping";

    private static final String FUNCTIONS = "SELECT account, region, name, xmin::text AS version FROM remote_function";

    private final JdbcClient jdbc;

    FunctionVersionRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Map<UUID, String> ofMappings() {
        Map<UUID, String> versions = new LinkedHashMap<>();
        jdbc.sql(MAPPINGS).query((RowCallbackHandler)
                row -> versions.put(row.getObject("id", UUID.class), row.getString("version")));
        return versions;
    }

    Map<FunctionKey, String> ofFunctions() {
        Map<FunctionKey, String> versions = new LinkedHashMap<>();
        jdbc.sql(FUNCTIONS).query((RowCallbackHandler) row -> versions.put(
                new FunctionKey(row.getString("account"), row.getString("region"), row.getString("name")),
                row.getString("version")));
        return versions;
    }
}
