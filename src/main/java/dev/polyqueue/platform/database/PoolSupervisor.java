package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import dev.polyqueue.engine.database.DatabaseTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;

/** Wraps the connection pool that Spring Boot has configured in a {@link SupervisedDataSource}. */
@Component
class PoolSupervisor implements BeanPostProcessor, DisposableBean {

    // Providers, because a post-processor is created before settings can be bound
    private final ObjectProvider<DatabaseTimeouts> timeouts;
    private final ObjectProvider<DatabaseStatus> status;
    private final ObjectProvider<DatabaseStart> start;
    private final List<SupervisedDataSource> supervised = new CopyOnWriteArrayList<>();

    PoolSupervisor(ObjectProvider<DatabaseTimeouts> timeouts, ObjectProvider<DatabaseStatus> status, ObjectProvider<DatabaseStart> start) {
        this.start = start;
        this.timeouts = timeouts;
        this.status = status;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!(bean instanceof HikariDataSource pool)) {
            return bean;
        }
        addDriverDefaults(pool, timeouts.getObject());
        SupervisedDataSource dataSource = new SupervisedDataSource(pool, settings(), status.getObject());
        supervised.add(dataSource);
        return dataSource;
    }

    private TransactionSettings settings() {
        DatabaseTimeouts limits = timeouts.getObject();
        Duration longest = limits.request().plusSeconds(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return start.getObject().hasCitus()
                ? TransactionSettings.citus(limits, longest, start.getObject().version())
                : TransactionSettings.plain(limits);
    }

    private static void addDriverDefaults(HikariDataSource pool, DatabaseTimeouts timeouts) {
        // The socket timeout only ends logins that nobody waits for any more. SupervisedDataSource ends calls sooner.
        Duration longestCall = timeouts.request().plusSeconds(2L * DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        Properties defaults = Database.driverProperties(Database.APPLICATION_NAME, Duration.ofSeconds(5), longestCall);
        defaults.setProperty("prepareThreshold", "1");
        defaults.forEach(pool.getDataSourceProperties()::putIfAbsent);
    }

    /** Makes the pool replace all connections. */
    void renewConnections() {
        supervised.forEach(SupervisedDataSource::renewConnections);
    }

    @Override
    public void destroy() {
        supervised.forEach(SupervisedDataSource::stopWatchdog);
    }
}
