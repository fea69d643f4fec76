package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.message.ReceiptHandleCodec;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.platform.database.DatabaseStart;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.security.SecureRandom;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Defines the beans that coordinate servers sharing a database. */
@Configuration(proxyBeanMethods = false)
class ClusterConfiguration {

    /**
     * Uses LISTEN and NOTIFY where possible. Behind a pooler in transaction mode, LISTEN would stay in a session that
     * other clients get, so servers rely on polling.
     */
    @Bean
    WakeupNotifier wakeupNotifier(
            PolyqueueSettings settings,
            DatabaseStart database,
            JdbcClient jdbc,
            PlatformTransactionManager transactions) {
        if (!settings.database().isGiven() || !settings.cluster().notifications() || database.sharesSessions()) {
            return WakeupNotifier.NONE;
        }
        return new PostgresWakeupNotifier(
                () -> database.connectListener(settings.database().timeout()),
                database.installationName(),
                jdbc,
                new TransactionTemplate(transactions),
                new SecureRandom().nextInt());
    }

    /** Uses the cluster's secret, so that all servers accept each other's receipt handles. */
    @Bean
    ReceiptHandleCodec receiptHandleCodec(ClusterMembership cluster) {
        return new ReceiptHandleCodec(cluster::receiptSecret);
    }

    @Bean
    UniqueIdGenerator uniqueIdGenerator(ClusterMembership cluster, SteadyClock clock) {
        return new UniqueIdGenerator(cluster::serverNumber, clock);
    }
}
