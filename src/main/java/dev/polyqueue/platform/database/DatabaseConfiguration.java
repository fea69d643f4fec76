package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import dev.polyqueue.engine.database.Batch;
import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.database.Outage;
import dev.polyqueue.engine.database.TransactionExecutor;
import dev.polyqueue.engine.database.TransactionRetry;
import dev.polyqueue.engine.database.Transactions;
import dev.polyqueue.engine.message.batch.MessageWriter;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionTemplate;

/** The connection pool and the transactions on it. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement(proxyTargetClass = true)
@Import({DatabaseStatistics.class, DatabaseMaintenance.class})
public class DatabaseConfiguration {

    private static final int POOL_SIZE = 20;
    private static final Duration MAX_CONNECTION_WAIT = Duration.ofSeconds(5);
    private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(1);

    @Bean
    DatabaseTimeouts databaseTimeouts(PolyqueueSettings settings) {
        return settings.database().timeouts();
    }

    @Bean
    DatabaseStatus databaseStatus(ObjectProvider<ReportingPool> pool, ObjectProvider<DatabaseMaintenance> maintenance) {
        return new DatabaseStatus(
                outage -> {
                    if (outage == Outage.READ_ONLY) {
                        pool.getObject().renew(); // after a failover, old connections may still lead to a standby
                    }
                    maintenance.getObject().tryToStore();
                },
                System::nanoTime);
    }

    @Bean
    ReportingPool connectionPool(JdbcConnectionDetails database, DatabaseTimeouts timeouts, DatabaseStatus status) {
        HikariConfig pool = new HikariConfig();
        pool.setPoolName("polyqueue");
        pool.setJdbcUrl(database.getJdbcUrl());
        pool.setUsername(database.getUsername());
        pool.setPassword(database.getPassword());
        pool.setMaximumPoolSize(POOL_SIZE);
        pool.setMinimumIdle(1);
        pool.setConnectionTimeout(MAX_CONNECTION_WAIT.toMillis());
        pool.setValidationTimeout(VALIDATION_TIMEOUT.toMillis());
        // The socket timeout only ends logins that nobody waits for any more. SupervisedDataSource ends calls sooner.
        Duration longestCall = timeouts.request().plusSeconds(2L * DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        pool.setDataSourceProperties(
                Database.driverProperties(Database.APPLICATION_NAME, MAX_CONNECTION_WAIT, longestCall));
        pool.addDataSourceProperty("prepareThreshold", "1");
        return new ReportingPool(pool, status);
    }

    @Bean
    MeterBinder connectionPoolMetrics(ReportingPool pool) {
        return registry -> pool.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(registry));
    }

    @Bean
    @Primary
    SupervisedDataSource dataSource(ReportingPool pool, DatabaseTimeouts timeouts, DatabaseStatus status) {
        return new SupervisedDataSource(pool, timeouts, silence -> {
            pool.renew();
            status.failed(Outage.UNREACHABLE, silence);
        });
    }

    @Bean
    JdbcClient jdbcClient(DataSource dataSource) {
        return JdbcClient.create(dataSource);
    }

    /** Puts {@link TransactionRetry} around every transactional method, except those that a batch executor calls. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor transactionRetry(TransactionAttributeSource transactional, Environment environment) {
        TransactionRetry retry = new TransactionRetry(
                PolyqueueSettings.of(environment).database().timeouts());
        StaticMethodMatcherPointcutAdvisor advisor = new StaticMethodMatcherPointcutAdvisor(retry) {
            @Override
            public boolean matches(Method method, Class<?> type) {
                return transactional.isCandidateClass(type)
                        && transactional.hasTransactionAttribute(method, type)
                        && !List.of(method.getParameterTypes()).contains(Batch.class);
            }
        };
        advisor.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return advisor;
    }

    @Bean
    Transactions transactions(PlatformTransactionManager manager, DatabaseTimeouts timeouts) {
        return new Transactions(new TransactionTemplate(manager), timeouts);
    }

    /** For queries that take a few milliseconds, however large the queue is. */
    @Bean
    TransactionExecutor shortTransactions(Transactions transactions, DatabaseTimeouts timeouts) {
        return new TransactionExecutor("query", 3, transactions, timeouts);
    }

    /** For what reads or changes a whole queue, and must not delay the short queries. */
    @Bean
    TransactionExecutor longTransactions(PlatformTransactionManager manager, DatabaseTimeouts timeouts) {
        TransactionTemplate transactions = new TransactionTemplate(manager);
        transactions.setTimeout(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return new TransactionExecutor("scan", 4, new Transactions(transactions, timeouts), timeouts);
    }

    @Bean
    HealthIndicator dbHealthIndicator(MessageWriter writer, DatabaseStatus status, DatabaseTimeouts timeouts) {
        return new DatabaseHealth(writer::probe, status, timeouts.request().dividedBy(5));
    }
}
