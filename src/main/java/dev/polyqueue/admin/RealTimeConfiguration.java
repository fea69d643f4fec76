package dev.polyqueue.admin;

import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.platform.http.BeforeWebServer;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** Resets the saved account clocks if the test tools are off, because nothing else could reset them then. */
@Configuration(proxyBeanMethods = false)
class RealTimeConfiguration {

    private final AccountClockService clocks;
    private final PolyqueueSettings settings;

    RealTimeConfiguration(AccountClockService clocks, PolyqueueSettings settings) {
        this.clocks = clocks;
        this.settings = settings;
    }

    @Bean
    BeforeWebServer forgetClocksAtStartup() {
        return new BeforeWebServer(this::forgetClocks);
    }

    @EventListener(DatabaseReplacedEvent.class)
    void forgetClocks() {
        if (!settings.hasTestTools()) {
            clocks.forgetAll();
        }
    }
}
