package dev.polyqueue.platform.database;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The pool's settings that describe a connection, and so also apply to those outside the pool.
 *
 * @param properties driver properties, such as {@code sslmode}
 * @param initSql runs after each login
 */
record ConnectionSettings(
        Map<String, String> properties,
        @Nullable String schema,
        @Nullable String initSql) {

    static final ConnectionSettings NONE = new ConnectionSettings(Map.of(), null, null);

    private static final String POOL = "spring.datasource.hikari.";

    static ConnectionSettings of(Environment environment) {
        Binder binder = Binder.get(environment);
        return new ConnectionSettings(
                binder.bind(POOL + "data-source-properties", Bindable.mapOf(String.class, String.class))
                        .orElseGet(Map::of),
                binder.bind(POOL + "schema", String.class).orElse(null),
                binder.bind(POOL + "connection-init-sql", String.class).orElse(null));
    }

    ConnectionSettings withProperties(Map<String, String> value) {
        return new ConnectionSettings(Map.copyOf(value), schema, initSql);
    }

    ConnectionSettings without(PGProperty... unwanted) {
        Map<String, String> rest = new HashMap<>(properties);
        for (PGProperty property : unwanted) {
            rest.remove(property.getName());
        }
        return withProperties(rest);
    }

    /** The settings for a connection that keeps the search path that it has logged in with. */
    ConnectionSettings loginOnly() {
        return new ConnectionSettings(properties, null, null);
    }
}
