package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.polyqueue.engine.transaction.AnyNode;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.Distribution;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.stereotype.Component;

/**
 * Wraps the connection pool that Spring Boot has configured in a {@link SupervisedDataSource}. If there are nodes for the transactions
 * of {@link AnyNode}, it adds a pool like that one for them.
 */
@Component
class PoolSupervisor implements BeanPostProcessor, SmartInitializingSingleton, DisposableBean {

    // Providers, because a post-processor is created before settings can be bound
    private final ObjectProvider<DatabaseTimeouts> timeouts;
    private final ObjectProvider<DatabaseStatus> status;
    private final ObjectProvider<DatabaseStart> start;
    private final ObjectProvider<Distribution> distribution;
    private final List<SupervisedDataSource> supervised = new CopyOnWriteArrayList<>();
    private volatile @Nullable HikariDataSource nodePool;

    PoolSupervisor(
            ObjectProvider<DatabaseTimeouts> timeouts,
            ObjectProvider<DatabaseStatus> status,
            ObjectProvider<DatabaseStart> start,
            ObjectProvider<Distribution> distribution) {
        this.timeouts = timeouts;
        this.status = status;
        this.start = start;
        this.distribution = distribution;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!(bean instanceof HikariDataSource pool)) {
            return bean;
        }
        HikariDataSource nodes =
                start.getObject().nodes().map(url -> nodePool(pool, url)).orElse(null);
        nodePool = nodes;
        DataSource coordinator = supervise(pool, false);
        return nodes == null ? coordinator : routing(coordinator, supervise(nodes, true));
    }

    private static HikariDataSource nodePool(HikariDataSource like, Database nodes) {
        HikariDataSource pool = new HikariDataSource();
        like.copyStateTo(pool);
        pool.setPoolName(like.getPoolName() + "-nodes");
        pool.setJdbcUrl(nodes.jdbcUrl());
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    private static DataSource routing(DataSource coordinator, DataSource nodes) {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return AnyNode.isAllowed();
            }
        };
        routing.setTargetDataSources(Map.of(false, coordinator, true, nodes));
        routing.initialize();
        return routing;
    }

    private DataSource supervise(HikariDataSource pool, boolean toWorkers) {
        DatabaseTimeouts limits = timeouts.getObject();
        addDriverDefaults(pool, limits);
        int version = start.getObject().version();
        Distribution tables = distribution.getObject();
        TransactionSettings plain = TransactionSettings.plain(limits);
        TransactionSettings anyNode = TransactionSettings.anyNode(limits, version);
        TransactionSettings coordinator = TransactionSettings.coordinator(limits, version);
        SupervisedDataSource dataSource = new SupervisedDataSource(
                pool,
                () -> !tables.citus() ? plain : AnyNode.isAllowed() ? anyNode : coordinator,
                status.getObject(),
                toWorkers);
        supervised.add(dataSource);
        return dataSource;
    }

    private static void addDriverDefaults(HikariDataSource pool, DatabaseTimeouts timeouts) {
        // The socket timeout only ends logins that nobody waits for any more. SupervisedDataSource ends calls sooner.
        Duration longestCall = timeouts.request().plusSeconds(2L * DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        Properties defaults = Database.driverProperties(Database.APPLICATION_NAME, Duration.ofSeconds(5), longestCall);
        defaults.setProperty("prepareThreshold", "1");
        defaults.forEach(pool.getDataSourceProperties()::putIfAbsent);
    }

    /** Whether there is a pool for other nodes than the coordinator. */
    boolean hasNodes() {
        return nodePool != null;
    }

    void measureNodePool(MeterRegistry registry) {
        HikariDataSource pool = nodePool;
        if (pool != null) {
            pool.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(registry));
        }
    }

    /** Makes the pools replace all connections. */
    void renewConnections() {
        supervised.forEach(SupervisedDataSource::renewConnections);
    }

    /** For when a Citus worker has gone silent, which any connection may wait for, now or with its next statement. */
    void abandonWaitingCalls() {
        supervised.forEach(SupervisedDataSource::abandonWaitingCalls);
    }

    /** Until now, Hibernate had to read the catalog outside transactions, to validate the schema. */
    @Override
    public void afterSingletonsInstantiated() {
        supervised.forEach(SupervisedDataSource::requireTransactions);
    }

    @Override
    public void destroy() {
        supervised.forEach(SupervisedDataSource::stopWatchdog);
        HikariDataSource pool = nodePool;
        if (pool != null) {
            pool.close();
        }
    }
}
