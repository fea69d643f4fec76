package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.queue.Wakeups;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.UniqueIds;
import dev.polyqueue.engine.transaction.Transactions;
import dev.polyqueue.platform.database.DatabaseStart;
import dev.polyqueue.platform.database.DatabaseStatistics;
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
    Wakeups wakeups(
            PolyqueueSettings settings,
            DatabaseStart database,
            JdbcClient jdbc,
            PlatformTransactionManager transactions,
            ClusterRow cluster) {
        if (!settings.database().isGiven() || !settings.cluster().notifications() || database.sharesSessions()) {
            return Wakeups.NONE;
        }
        return new NotifiedWakeups(
                () -> database.connect(
                        DatabaseStatistics.LISTENER, settings.database().timeout()),
                jdbc,
                new TransactionTemplate(transactions),
                cluster.serverNumber());
    }

    @Bean
    ClusterRow cluster(JdbcClient jdbc, Transactions transactions) {
        return transactions.call(() -> ClusterRow.join(jdbc));
    }

    /** Uses the cluster's secret, so that all servers accept each other's receipt handles. */
    @Bean
    ReceiptHandles receiptHandles(ClusterRow cluster) {
        return new ReceiptHandles(cluster.receiptSecret());
    }

    @Bean
    UniqueIds uniqueIds(ClusterRow cluster, SteadyClock clock) {
        return new UniqueIds(cluster.serverNumber(), clock);
    }
}
