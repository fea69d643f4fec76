package dev.polyqueue.admin;

import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.platform.http.BeforeWebServer;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Resets the account clocks at startup if the test tools are off, because nothing else could reset them then. */
@Configuration(proxyBeanMethods = false)
class RealTimeConfiguration {

    @Bean
    BeforeWebServer forgetClocks(AccountClockService clocks, PolyqueueSettings settings) {
        return new BeforeWebServer(() -> {
            if (!settings.hasTestTools()) {
                clocks.forgetAll();
            }
        });
    }
}
