package dev.polyqueue.store.queue;

import dev.polyqueue.engine.database.TransactionExecutor;
import dev.polyqueue.engine.queue.AccountStore;
import dev.polyqueue.engine.queue.ClusterSecrets;
import dev.polyqueue.engine.queue.QueueStore;
import dev.polyqueue.engine.queue.WorkRequestStore;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.store.cluster.ChangeCounter;
import dev.polyqueue.store.cluster.ClusterSecretRows;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Wires the queue store. */
@Configuration(proxyBeanMethods = false)
public class ManagementConfiguration {

    @Bean
    QueueStore queueStore(DataSource dataSource, ChangeCounter changes, Clocks clocks) {
        return new QueueTable(dataSource, changes, clocks);
    }

    @Bean
    WorkRequestStore workRequestStore(DataSource dataSource) {
        return new WorkRequestRows(dataSource);
    }

    @Bean
    ClusterSecrets clusterSecrets(JdbcClient jdbc, TransactionExecutor shortTransactions) {
        return new ClusterSecretRows(jdbc, shortTransactions);
    }

    @Bean
    AccountStore accountStore(DataSource dataSource) {
        return new AccountRows(dataSource);
    }
}
