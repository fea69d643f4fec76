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

/** Wires what nodes need when they share a database. */
@Configuration(proxyBeanMethods = false)
class ClusterConfiguration {

    /** Behind a pooler in transaction mode, LISTEN would stay in a session that others get. Nodes then rely on polling. */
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
                cluster.node());
    }

    @Bean
    ClusterRow cluster(JdbcClient jdbc, Transactions transactions) {
        return transactions.call(() -> ClusterRow.join(jdbc));
    }

    /** Uses the cluster's secret, so that all nodes accept each other's receipt handles. */
    @Bean
    ReceiptHandles receiptHandles(ClusterRow cluster) {
        return new ReceiptHandles(cluster.receiptSecret());
    }

    @Bean
    UniqueIds uniqueIds(ClusterRow cluster, SteadyClock clock) {
        return new UniqueIds(cluster.node(), clock);
    }
}
