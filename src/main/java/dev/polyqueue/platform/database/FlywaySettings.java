package dev.polyqueue.platform.database;

import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.springframework.beans.BeansException;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** Has Spring Boot read {@code spring.flyway.*} for a command, so that each setting means the same as in a server. */
final class FlywaySettings {

    /** A restore must create the tables even if servers leave migrations to others. */
    private static final Map<String, Object> ENABLED = Map.of("spring.flyway.enabled", "true");

    private FlywaySettings() {}

    /** @throws DatabaseSetupException if a setting is invalid */
    static Configuration load(Environment environment, DatabaseStart start) {
        ConfigurableEnvironment settings = new AbstractEnvironment() {};
        settings.getPropertySources().addFirst(new MapPropertySource("command", ENABLED));
        settings.merge((ConfigurableEnvironment) environment);
        DataSource server = start.database().dataSource();
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.setEnvironment(settings);
            context.registerBean(DataSource.class, () -> server);
            context.registerBean(MigrationRole.class, () -> new MigrationRole(start, environment));
            context.registerBean(FlywayMigrationStrategy.class, () -> _ -> {});
            context.register(FlywayAutoConfiguration.class);
            context.refresh();
            return context.getBean(Flyway.class).getConfiguration();
        } catch (BeansException e) {
            throw new DatabaseSetupException(
                    "A spring.flyway setting is invalid: "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    e);
        }
    }
}
