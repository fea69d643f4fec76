package dev.polyqueue.platform.database;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;

/** JPA for what is managed. Its transaction manager also serves {@code JdbcClient}. Services open the transactions, repositories do not. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
@EntityScan("dev.polyqueue.engine")
@EnableJpaRepositories(basePackages = "dev.polyqueue.engine", enableDefaultTransactions = false)
public class JpaConfiguration {}
