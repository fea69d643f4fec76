package dev.polyqueue;

import dev.polyqueue.admin.FileFormats;
import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.platform.EphemeralServer;
import dev.polyqueue.platform.LifecycleLog;
import dev.polyqueue.platform.StartChecks;
import dev.polyqueue.platform.TemporaryStorage;
import dev.polyqueue.platform.database.DatabaseInitializer;
import dev.polyqueue.platform.log.PrintableLog;
import dev.polyqueue.platform.settings.ForeignVariables;
import dev.polyqueue.platform.settings.SettingAliases;
import dev.polyqueue.platform.settings.Settings;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.security.LoopbackDefault;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Runs the steps that precede the first bean. Settings and files are checked first, so that a mistake is reported at
 * once and leaves no data directory behind. The database then starts in the background. Registered in
 * {@code META-INF/spring.factories}.
 */
final class StartSequence implements ApplicationListener<ApplicationPreparedEvent> {

    private static final Settings SETTINGS = new Settings(PolyqueueApplication.class);

    /** Runs before Spring Boot reads the environment variables and configures the log. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class FirstStep implements EnvironmentPostProcessor {

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            if (isServer(application)) {
                ForeignVariables.hide(environment);
                PrintableLog.install();
            }
        }
    }

    /** Returns false for another Spring application that has Polyqueue on its class path. */
    private static boolean isServer(SpringApplication application) {
        return application.getAllSources().contains(PolyqueueApplication.class);
    }

    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        if (!isServer(event.getSpringApplication())) {
            return;
        }
        GenericApplicationContext context = (GenericApplicationContext) event.getApplicationContext();
        new SettingAliases().initialize(context);
        new TemporaryStorage().initialize(context);
        new EphemeralServer().initialize(context);
        Map<String, Value> elasticMq = ElasticMqConfiguration.apply(context);
        new LoopbackDefault().initialize(context);
        new StartChecks(SETTINGS).initialize(context);
        FileFormats.keysFile().initialize(context);
        FileFormats.queueFiles(elasticMq).initialize(context);
        new LifecycleLog().initialize(context);
        new DatabaseInitializer().initialize(context);
    }
}
