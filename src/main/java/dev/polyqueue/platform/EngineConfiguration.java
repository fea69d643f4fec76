package dev.polyqueue.platform;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the engine that depend on the server's settings, or are not classes of its own. */
@Configuration(proxyBeanMethods = false)
class EngineConfiguration {

    @Bean
    MemoryBudget memoryBudget(PolyqueueSettings settings) {
        return new MemoryBudget(settings.memoryBudgetBytes());
    }

    @Bean
    InstantSource wallClock(SteadyClock steady) {
        return steady.wallClock();
    }

}
