package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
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
 * Wraps Spring Boot's connection pool in a {@link SupervisedDataSource}. If Citus nodes are configured, it adds a
 * second pool with the same settings for the transactions of {@link AnyNode}.
 */
@Component
class PoolSupervisor implements BeanPostProcessor, SmartInitializingSingleton, DisposableBean {

    // Looked up lazily, because a post-processor is created before settings can be bound
    private final ObjectProvider<DatabaseTimeouts> timeouts;
    private final ObjectProvider<DatabaseStatus> status;
    private final ObjectProvider<DatabaseStart> start;
    private final ObjectProvider<Distribution> distribution;
    private final ObjectProvider<DatabaseFence> fence;
    private final List<SupervisedDataSource> supervised = new CopyOnWriteArrayList<>();
    private volatile @Nullable HikariDataSource nodePool;

    PoolSupervisor(
            ObjectProvider<DatabaseTimeouts> timeouts,
            ObjectProvider<DatabaseStatus> status,
            ObjectProvider<DatabaseStart> start,
            ObjectProvider<Distribution> distribution,
            ObjectProvider<DatabaseFence> fence) {
        this.timeouts = timeouts;
        this.status = status;
        this.start = start;
        this.distribution = distribution;
        this.fence = fence;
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
        addDriverDefaults(pool, limits, start.getObject());
        int version = start.getObject().version();
        Distribution tables = distribution.getObject();
        TransactionSettings plain = TransactionSettings.plain(limits);
        TransactionSettings anyNode = TransactionSettings.anyNode(limits, version);
        TransactionSettings coordinator = TransactionSettings.coordinator(limits, version);
        SupervisedDataSource dataSource = new SupervisedDataSource(
                pool,
                () -> !tables.citus() ? plain : AnyNode.isAllowed() ? anyNode : coordinator,
                status.getObject(),
                fence.getObject(),
                toWorkers);
        supervised.add(dataSource);
        return dataSource;
    }

    private static void addDriverDefaults(HikariDataSource pool, DatabaseTimeouts timeouts, DatabaseStart start) {
        // The socket timeout is only a backstop for abandoned logins. SupervisedDataSource aborts calls sooner.
        Duration longestCall = timeouts.request().plusSeconds(2L * DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        Properties defaults = Database.driverProperties(start.installationName(), Duration.ofSeconds(5), longestCall);
        defaults.setProperty("prepareThreshold", "1");
        defaults.putAll(start.database().properties());
        defaults.forEach(pool.getDataSourceProperties()::putIfAbsent);
    }

    /** Whether there is a pool for the Citus nodes besides that for the coordinator. */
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

    /**
     * Aborts waiting calls and replaces all connections. Called when a Citus worker stops responding, because any
     * connection may be blocked on it, now or in its next statement.
     */
    void abandonWaitingCalls() {
        supervised.forEach(SupervisedDataSource::abandonWaitingCalls);
    }

    /** Requires transactions only from now on, because Hibernate validates the schema outside a transaction. */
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
