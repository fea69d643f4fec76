package dev.polyqueue.platform.database;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.nio.file.Path;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Chooses the database and starts it before Spring creates the first bean, so that both start in parallel. */
public final class DatabaseInitializer implements ApplicationContextInitializer<GenericApplicationContext> {

    private static final String BEAN = "databaseStart";

    @Override
    public void initialize(GenericApplicationContext context) {
        Environment environment = context.getEnvironment();
        PolyqueueSettings settings = PolyqueueSettings.of(environment);
        DatabaseStart start = new DatabaseStart(
                        source(settings, environment), settings.database().nodes())
                .start();
        context.getDefaultListableBeanFactory().registerSingleton(BEAN, start);
        // Stops the database even if startup fails before any bean has used it
        context.getDefaultListableBeanFactory().registerDisposableBean(BEAN, start::close);
    }

    static DatabaseSource source(PolyqueueSettings settings, Environment environment) {
        PolyqueueSettings.Database given = settings.database();
        ConnectionSettings connections = ConnectionSettings.of(environment);
        if (given.url() == null || !given.isGiven()) {
            // With custom Flyway settings, the tables may differ from those of the template
            boolean customFlyway = Binder.get(environment)
                    .bind("spring.flyway", Bindable.mapOf(String.class, String.class))
                    .isBound();
            Path directory = settings.dataDirectory();
            if (settings.ephemeral() && !customFlyway) {
                return new EmbeddedDatabase(
                        connections, () -> EmbeddedPostgres.startDisposable(directory, new MigratedSchema()));
            }
            // A throwaway container has no cache, so making a template would only delay it
            return settings.ephemeral() || settings.throwaway()
                    ? new EmbeddedDatabase(connections, () -> EmbeddedPostgres.startDisposable(directory))
                    : new EmbeddedDatabase(connections, () -> EmbeddedPostgres.start(directory));
        }
        Database database =
                DatabaseUrl.parse(given.url(), given.user(), given.password()).with(connections);
        String passwordFile = given.passwordFile();
        return new ExternalDatabase(
                StringUtils.hasText(passwordFile) ? database.withPasswordFile(passwordFile) : database,
                given.startupWait());
    }
}
