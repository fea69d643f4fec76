package dev.polyqueue.platform;

import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.platform.database.DatabaseConfiguration;
import dev.polyqueue.platform.database.JpaConfiguration;
import dev.polyqueue.platform.metrics.MetricsConfiguration;
import dev.polyqueue.platform.openapi.OpenApiConfiguration;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.tracing.TracingConfiguration;
import dev.polyqueue.platform.web.WebConfiguration;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;

/**
 * The beans of this package, and the parts of Spring Boot that the APIs use. They are listed one by one because evaluating the
 * conditions of all auto-configurations takes longer than creating most of these parts.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PolyqueueSettings.class)
@Import({
    PropertyPlaceholderAutoConfiguration.class,
    ConfigurationPropertiesAutoConfiguration.class,
    LifecycleAutoConfiguration.class,
    ApplicationAvailabilityAutoConfiguration.class,
    MetricsAutoConfiguration.class,
    PrometheusMetricsExportAutoConfiguration.class,
    JvmMetricsAutoConfiguration.class,
    SystemMetricsAutoConfiguration.class,
    MetricsConfiguration.class,
    TracingConfiguration.class,
    OpenApiConfiguration.class,
    WebConfiguration.class,
    DatabaseConfiguration.class,
    JpaConfiguration.class,
    SchedulingConfiguration.class,
    IdleHeap.class,
    StartupLog.class
})
public class PlatformConfiguration {

    /**
     * Logs that the server is shutting down, so that a missing line indicates a crash. Then ends all long polls, before the web
     * server waits for open requests, so that they do not delay it.
     */
    @Bean
    ApplicationListener<ContextClosedEvent> stopping(Receivers receivers) {
        return closed -> {
            if (closed.getApplicationContext().getParent() == null) {
                LoggerFactory.getLogger("polyqueue").info("Stopping");
                receivers.drain();
            }
        };
    }
}
