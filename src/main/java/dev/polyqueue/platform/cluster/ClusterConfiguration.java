package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.message.ReceiptHandleCodec;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.database.DatabaseStart;
import dev.polyqueue.platform.settings.PolyqueueSettings;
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
            PlatformTransactionManager transactions,
            ClusterRow cluster) {
        if (!settings.database().isGiven() || !settings.cluster().notifications() || database.sharesSessions()) {
            return WakeupNotifier.NONE;
        }
        return new PostgresWakeupNotifier(
                () -> database.connectListener(settings.database().timeout()),
                database.installationName(),
                jdbc,
                new TransactionTemplate(transactions),
                cluster.serverNumber());
    }

    @Bean
    ClusterRow cluster(JdbcClient jdbc, TransactionRunner transactions) {
        return transactions.call(() -> ClusterRow.join(jdbc));
    }

    /** Uses the cluster's secret, so that all servers accept each other's receipt handles. */
    @Bean
    ReceiptHandleCodec receiptHandleCodec(ClusterRow cluster) {
        return new ReceiptHandleCodec(cluster.receiptSecret());
    }

    @Bean
    UniqueIdGenerator uniqueIdGenerator(ClusterRow cluster, SteadyClock clock) {
        return new UniqueIdGenerator(cluster.serverNumber(), clock);
    }
}
