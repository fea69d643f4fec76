package dev.polyqueue.store.topic;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.database.TransactionRetry;
import dev.polyqueue.engine.topic.TopicStore;
import dev.polyqueue.store.cluster.ChangeCounter;
import jakarta.persistence.EntityManagerFactory;
import java.util.Objects;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** Wires the store of topics. */
@Configuration(proxyBeanMethods = false)
public class TopicConfiguration {

    @Bean
    @Lazy
    TopicRepository topicRepository(EntityManagerFactory factory, BeanFactory beans) {
        JpaRepositoryFactoryBean<TopicRepository, TopicEntity, Long> repository =
                new JpaRepositoryFactoryBean<>(TopicRepository.class);
        repository.setEntityManager(SharedEntityManagerCreator.createSharedEntityManager(factory));
        repository.setBeanFactory(beans);
        // Set explicitly, because the thread's class loader is a different one if a request first needs the repository.
        repository.setBeanClassLoader(TopicRepository.class.getClassLoader());
        repository.afterPropertiesSet();
        return Objects.requireNonNull(repository.getObject());
    }

    @Bean
    TopicStore topicStore(
            ObjectProvider<TopicRepository> topics,
            ObjectProvider<JpaTransactionManager> transactions,
            ChangeCounter changes,
            DatabaseTimeouts timeouts) {
        ProxyFactory store = new ProxyFactory(new TopicTable(topics, transactions, changes));
        store.addAdvice(new TransactionRetry(timeouts));
        return (TopicStore) store.getProxy();
    }
}
