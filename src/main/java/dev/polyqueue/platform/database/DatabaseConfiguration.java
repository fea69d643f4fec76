package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.transaction.Batch;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.engine.transaction.TransactionRetry;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.settings.Build;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Defines the beans for transactions and their executors. Spring Boot configures the connection pool, Flyway and
 * Hibernate. JPA's transaction manager also serves {@code JdbcClient}. Services open transactions; repositories do not.
 */
@Configuration(proxyBeanMethods = false)
@EntityScan("dev.polyqueue.engine")
@EnableJpaRepositories(basePackages = "dev.polyqueue.engine", enableDefaultTransactions = false)
class DatabaseConfiguration {

    @Bean
    DatabaseTimeouts databaseTimeouts(PolyqueueSettings settings) {
        return settings.database().timeouts();
    }

    @Bean
    Distribution distribution(DatabaseStart start) {
        return new Distribution(start.hasCitus());
    }

    @Bean
    NodeAffinity nodeAffinity(DatabaseStart start) {
        return new NodeAffinity(start.nodes().size());
    }

    @Bean
    DatabaseStatus databaseStatus(
            PoolSupervisor pool,
            ObjectProvider<DatabaseMaintenance> maintenance,
            ObjectProvider<CitusWorkerMonitor> workers) {
        return new DatabaseStatus(
                outage -> {
                    if (outage == Outage.READ_ONLY) {
                        pool.renewConnections(); // after a failover, old connections may still lead to a standby
                    }
                    maintenance.getObject().tryToStore();
                },
                new DatabaseStatus(_ -> workers.getObject().tryWorkers(), null, System::nanoTime),
                System::nanoTime);
    }

    @Bean
    DiskSpace diskSpace(DatabaseStart start, DatabaseStatus status) {
        return start.disk()
                .<DiskSpace>map(disk -> new BundledDiskSpace(disk, start, status))
                .orElse(DiskSpace.UNKNOWN);
    }

    /** Registers the node pools' metrics. Spring Boot does that only for the pool it has configured. */
    @Bean
    @DependsOn("dataSource")
    MeterBinder nodePoolMeters(PoolSupervisor pool) {
        return pool::measureNodePools;
    }

    /** Applies {@link TransactionRetry} to every transactional method, except those that a batch executor calls. */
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

            /** Spring uses this text in the cache key of generated proxy classes, so it must be constant. */
            @Override
            public String toString() {
                return "transactional methods without a batch";
            }
        };
        advisor.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return advisor;
    }

    @Bean
    TransactionRunner transactionRunner(PlatformTransactionManager manager, DatabaseTimeouts timeouts) {
        return new TransactionRunner(new TransactionTemplate(manager), timeouts);
    }

    /** Runs queries that take a few milliseconds regardless of the queue's size. */
    @Bean
    TransactionExecutor shortTransactions(TransactionRunner transactions, DatabaseTimeouts timeouts) {
        return new TransactionExecutor("query", 3, transactions, timeouts);
    }

    /** Runs work that changes a whole queue, so that it does not delay the short queries. */
    @Bean
    TransactionExecutor longTransactions(PlatformTransactionManager manager, DatabaseTimeouts timeouts) {
        return new TransactionExecutor("scan", 2, TransactionRunner.forWholeQueue(manager, timeouts), timeouts);
    }

    /**
     * Runs the requests that read or count messages, so that they take neither all of Tomcat's threads nor all
     * connections.
     */
    @Bean
    WorkerPool readPool(DatabaseTimeouts timeouts) {
        return WorkerPool.fixed("read", 5, timeouts.request());
    }

    /** Like the read pool, for requests that load or count many queues, topics or other resources. */
    @Bean
    WorkerPool listingPool(DatabaseTimeouts timeouts) {
        return WorkerPool.fixed("listing", 2, timeouts.request());
    }

    /** Spring Boot adds the version and the commit to {@code /actuator/info}. */
    @Bean
    InfoContributor schemaInfoContributor() {
        return info -> info.withDetail(
                "schema", Map.of("version", Build.current().schemaVersion().getVersion()));
    }

    @Bean
    HealthIndicator dbHealthIndicator(MessageStore messages, DatabaseStatus status, DatabaseTimeouts timeouts) {
        return new DatabaseHealth(messages::probe, status, timeouts.request().dividedBy(5));
    }
}
