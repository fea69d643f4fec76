package dev.polyqueue.admin;

import dev.polyqueue.engine.account.AccountClockService;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.web.BeforeWebServer;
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
