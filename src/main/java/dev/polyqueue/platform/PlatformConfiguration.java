package dev.polyqueue.platform;

import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.platform.database.DatabaseConfiguration;
import dev.polyqueue.platform.metrics.MetricsConfiguration;
import dev.polyqueue.platform.openapi.OpenApiConfiguration;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;

/** The beans of this package. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PolyqueueSettings.class)
@Import({IdleHeap.class, StartupLog.class})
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
