package dev.polyqueue.admin.console.activity;

import dev.polyqueue.platform.metrics.DepthCache;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounter;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Connects the activity recorders to the queue depths and event counts. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnConsole
class ActivityConfiguration {

    @Bean
    LastHour lastHour(DepthCache depths, MessageEventCounter events) {
        return new LastHour(
                () -> depths.snapshot(Duration.ofSeconds(10)).map(Snapshot::depths), events::count, System::nanoTime);
    }

    @Bean
    LatestActivity latestActivity(DepthCache depths, MessageEventCounter events) {
        return new LatestActivity(
                () -> depths.snapshot(Duration.ofMillis(500)), events::queues, events::count, System::nanoTime);
    }
}
