package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.stereotype.Component;

/**
 * Wraps Spring Boot's connection pool in a {@link SupervisedDataSource}. If Citus nodes are configured, it adds a
 * small pool for each of them, for the transactions of {@link AnyNode}.
 */
@Component
class PoolSupervisor implements BeanPostProcessor, SmartInitializingSingleton, DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(PoolSupervisor.class);

    // Looked up lazily, because a post-processor is created before settings can be bound
    private final ObjectProvider<PolyqueueSettings> settings;
    private final ObjectProvider<DatabaseStatus> status;
    private final ObjectProvider<DatabaseStart> start;
    private final ObjectProvider<Distribution> distribution;
    private final ObjectProvider<DatabaseFence> fence;
    private final ObjectProvider<NodeAffinity> affinity;
    private final List<SupervisedDataSource> supervised = new CopyOnWriteArrayList<>();
    private final List<HikariDataSource> nodePools = new CopyOnWriteArrayList<>();

    PoolSupervisor(
            ObjectProvider<PolyqueueSettings> settings,
            ObjectProvider<DatabaseStatus> status,
            ObjectProvider<DatabaseStart> start,
            ObjectProvider<Distribution> distribution,
            ObjectProvider<DatabaseFence> fence,
            ObjectProvider<NodeAffinity> affinity) {
        this.settings = settings;
        this.status = status;
        this.start = start;
        this.distribution = distribution;
        this.fence = fence;
        this.affinity = affinity;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!(bean instanceof HikariDataSource pool)) {
            return bean;
        }
        Database database = start.getObject().database();
        List<String> hosts = start.getObject().nodes();
        List<DataSource> nodes = IntStream.range(0, hosts.size())
                .mapToObj(node -> supervise(
                        nodePool(pool, node), database.at(hosts.get(node)), true, (_, e) -> failOver(node, e)))
                .toList();
        DataSource coordinator = supervise(pool, database, false, status.getObject()::failed);
        return nodes.isEmpty() ? coordinator : routing(coordinator, nodes, affinity.getObject());
    }

    private HikariDataSource nodePool(HikariDataSource like, int node) {
        HikariDataSource pool = new HikariDataSource();
        like.copyStateTo(pool);
        pool.setPoolName(like.getPoolName() + "-node-" + (node + 1));
        pool.setMaximumPoolSize(settings.getObject().database().writers() + 1); // one more for retries
        pool.setInitializationFailTimeout(-1);
        nodePools.add(pool);
        return pool;
    }

    /** The driver's own failover would not do, because each new connection would wait for the node again. */
    private void failOver(int node, SQLException failure) {
        if (affinity.getObject().markDown(node)) {
            log.warn(
                    "Cannot connect to the node {}, so its traffic goes through other nodes until it responds: {}",
                    start.getObject().nodes().get(node),
                    Outage.reason(failure));
        }
    }

    /** The coordinator serves a batch whose node has just failed, and all batches while every node is down. */
    private static DataSource routing(DataSource coordinator, List<DataSource> nodes, NodeAffinity affinity) {
        return new DelegatingDataSource(coordinator) {
            @Override
            public Connection getConnection() throws SQLException {
                if (!AnyNode.isAllowed() || affinity.isDown(AnyNode.preferred())) {
                    return coordinator.getConnection();
                }
                try {
                    return nodes.get(AnyNode.preferred()).getConnection();
                } catch (SQLException failure) {
                    if (!affinity.isDown(AnyNode.preferred())) {
                        throw failure;
                    }
                    return coordinator.getConnection();
                }
            }
        };
    }

    private DataSource supervise(
            HikariDataSource pool,
            Database database,
            boolean toWorkers,
            BiConsumer<Outage, SQLException> onConnectFailure) {
        DatabaseTimeouts limits = settings.getObject().database().timeouts();
        connect(pool, database, limits);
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
                toWorkers,
                onConnectFailure);
        supervised.add(dataSource);
        return dataSource;
    }

    private void connect(HikariDataSource pool, Database database, DatabaseTimeouts timeouts) {
        // The socket timeout is only a backstop for abandoned logins. SupervisedDataSource aborts calls sooner.
        Duration longestCall = timeouts.request().plusSeconds(2L * DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        pool.setConnectionTimeout(
                pool.getConnectionTimeout() + database.failoverTime().toMillis());
        Properties properties =
                database.driverProperties(start.getObject().installationName(), Duration.ofSeconds(5), longestCall);
        properties.putIfAbsent("prepareThreshold", "1");
        // Hikari sets the schema and runs the init SQL itself
        ConnectionSettings login =
                ConnectionSettings.NONE.withProperties(database.settings().properties());
        pool.setDataSource(new LoginDataSource(database.with(login), properties));
    }

    void measureNodePools(MeterRegistry registry) {
        nodePools.forEach(pool -> pool.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(registry)));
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
        nodePools.forEach(HikariDataSource::close);
    }
}
