package dev.polyqueue.platform;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.archive.ArchiveGapRecorder;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.DefinitionSizeRepository;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.platform.settings.ArchiveSettings;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.time.InstantSource;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.ContextClosedEvent;

/** Defines the engine's beans that component scanning cannot create. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ArchiveSettings.class)
class EngineConfiguration {

    @Bean
    MemoryBudget memoryBudget(PolyqueueSettings settings) {
        return new MemoryBudget(settings.memoryBudgetBytes());
    }

    @Bean
    DefinitionLimit definitionLimit(DefinitionSizeRepository sizes, PolyqueueSettings settings) {
        return new DefinitionLimit(sizes, settings.definitionLimitBytes());
    }

    @Bean
    ArchivePolicy archivePolicy(ArchiveSettings settings, DiskSpace disk, ArchiveGapRecorder gaps) {
        return new ArchivePolicy(settings.period(), settings.maxSize().toBytes(), disk, gaps);
    }

    @Bean
    InstantSource wallClock(SteadyClock steady) {
        return steady.wallClock();
    }

    /** The engine's one observer, which stands for those of the metrics, the console and the test tools. */
    @Bean
    @Primary
    MessageObserver messageObserver(List<MessageObserver> observers) {
        return new MessageObservers(observers);
    }

    /** Ends all long polls before the web server waits for open requests, so that they do not delay the shutdown. */
    @Bean
    ApplicationListener<ContextClosedEvent> endLongPolls(ApplicationContext server, ReceiverRegistry receivers) {
        return closed -> {
            if (server.equals(closed.getApplicationContext())) {
                receivers.drain();
            }
        };
    }
}
