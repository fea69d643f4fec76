package dev.polyqueue.admin;

import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.platform.http.BeforeWebServer;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Without the test tools, nobody could return the clocks to real time that tests moved before the server started. */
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
