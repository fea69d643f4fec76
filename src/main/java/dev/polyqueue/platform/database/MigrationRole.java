package dev.polyqueue.platform.database;

import java.util.Optional;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Connects Flyway as {@code spring.flyway.user} or to {@code spring.flyway.url}. Spring Boot would do that without the
 * driver properties, such as {@code sslmode}, so it gets no connection details.
 */
@Component
class MigrationRole implements FlywayConfigurationCustomizer, FlywayConnectionDetails {

    private final DatabaseStart start;
    private final Environment environment;

    MigrationRole(DatabaseStart start, Environment environment) {
        this.start = start;
        this.environment = environment;
    }

    @Override
    public void customize(FluentConfiguration flyway) {
        database().ifPresent(database -> flyway.dataSource(database.dataSource()));
    }

    /** Where and how migrations log in; empty if they do so like the server. */
    Optional<Database> database() {
        String url = setting("url");
        String user = setting("user");
        String password = setting("password");
        if (url == null && user == null) {
            return Optional.empty();
        }
        Database server = start.database().without(PGProperty.USER);
        if (url == null && password == null) {
            password = server.password(); // as in Spring Boot
        } else {
            server = server.without(PGProperty.PASSWORD);
        }
        PGProperty plugin = PGProperty.AUTHENTICATION_PLUGIN_CLASS_NAME;
        if (setting("password") != null || PasswordFile.class.getName().equals(server.driverProperty(plugin))) {
            server = server.without(plugin);
        }
        // The pool's init SQL may set the server's role. Flyway has its own
        ConnectionSettings settings = new ConnectionSettings(
                server.settings().properties(), server.settings().schema(), null);
        return Optional.of(new Database(url == null ? server.jdbcUrl() : url, user, password, settings));
    }

    private @Nullable String setting(String name) {
        String value = environment.getProperty("spring.flyway." + name);
        return StringUtils.hasLength(value) ? value : null;
    }

    @Override
    public @Nullable String getJdbcUrl() {
        return null;
    }

    @Override
    public @Nullable String getUsername() {
        return null;
    }

    @Override
    public @Nullable String getPassword() {
        return null;
    }
}
