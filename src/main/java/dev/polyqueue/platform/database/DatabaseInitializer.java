package dev.polyqueue.platform.database;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Chooses the database and starts preparing it as soon as the settings are known, before Spring creates the first bean, so that
 * both start in parallel.
 */
public final class DatabaseInitializer implements ApplicationContextInitializer<GenericApplicationContext> {

    static final String NEWEST_MIGRATION = "1";
    private static final Schema SCHEMA = new Schema("db/migration", NEWEST_MIGRATION);

    @Override
    public void initialize(GenericApplicationContext context) {
        PolyqueueSettings settings = PolyqueueSettings.of(context.getEnvironment());
        DatabaseStart start = new DatabaseStart(source(settings, context.getEnvironment()), SCHEMA).start();
        context.registerBean(DatabaseStart.class, () -> start);
    }

    private static DatabaseSource source(PolyqueueSettings settings, Environment environment) {
        PolyqueueSettings.Database database = settings.database();
        String url = nonBlank(database.url());
        if (url != null) {
            return new ExternalDatabase(Database.parse(url, database.user(), database.password()), database.patience());
        }
        String springUrl = nonBlank(environment.getProperty("spring.datasource.url"));
        if (springUrl != null) {
            String user = environment.getProperty("spring.datasource.username");
            String password = environment.getProperty("spring.datasource.password");
            return new ExternalDatabase(Database.parse(springUrl, user, password), database.patience());
        }
        return new EmbeddedDatabase(settings.dataDirectory());
    }

    /** Treats a blank value as not set: compose files pass unset variables as empty strings. */
    private static @Nullable String nonBlank(@Nullable String value) {
        return value == null || value.isBlank() ? null : value;
    }
}
