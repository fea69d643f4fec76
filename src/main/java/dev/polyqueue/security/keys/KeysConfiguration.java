package dev.polyqueue.security.keys;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.metrics.DepthCache;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Defines this package's beans, except those that {@link KeysFile} registers. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(KeysSettings.class)
@Import(KeyRefreshScheduler.class)
class KeysConfiguration {

    @Bean
    MessageQuotaCounter messageQuotaCounter(
            KeysFile keys, DepthCache depths, QueueService queues, ObjectProvider<QueueNameResolver> names) {
        return new MessageQuotaCounter(keys, depths, queues, names);
    }
}
