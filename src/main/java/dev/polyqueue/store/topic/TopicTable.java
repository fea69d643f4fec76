package dev.polyqueue.store.topic;

import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicStore;
import dev.polyqueue.engine.topic.TopicStore.TopicListing;
import dev.polyqueue.store.cluster.ChangeCounter;
import jakarta.persistence.PersistenceException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.support.TransactionTemplate;

/** The store of topics. */
class TopicTable implements TopicStore {

    private static final int MAX_TRIES = 20;

    private final ObjectProvider<TopicRepository> topics;
    private final ObjectProvider<JpaTransactionManager> transactions;
    private final ChangeCounter changes;

    // Providers, because Hibernate may still be starting when the first request arrives.
    TopicTable(
            ObjectProvider<TopicRepository> topics,
            ObjectProvider<JpaTransactionManager> transactions,
            ChangeCounter changes) {
        this.topics = topics;
        this.transactions = transactions;
        this.changes = changes;
    }

    @Override
    public Optional<Topic> find(TopicKey key) {
        return inTransaction(repository -> repository.find(key).map(TopicEntity::topic));
    }

    @Override
    public Optional<Topic> find(long topicId) {
        return inTransaction(repository -> repository.findById(topicId).map(TopicEntity::topic));
    }

    @Override
    public Optional<Topic> create(TopicKey key, TopicDefinition definition, long now) {
        try {
            return inTransaction(repository -> {
                if (repository.find(key).isPresent()) {
                    return Optional.empty();
                }
                TopicEntity created = repository.saveAndFlush(new TopicEntity(key, definition, now));
                repository.countChange();
                return Optional.of(created.topic());
            });
        } catch (DataIntegrityViolationException anotherWasFirst) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Topic> change(TopicKey key, UnaryOperator<TopicDefinition> change, long now) {
        return changed(key, topic -> {
            topic.define(change.apply(topic.definition()), now);
            return true;
        });
    }

    @Override
    public boolean delete(TopicKey key) {
        return inTransaction(repository -> {
            int deleted = repository.remove(key.dialect().name(), key.account(), key.region(), key.name());
            repository.countChange();
            return deleted > 0;
        });
    }

    @Override
    public List<Topic> list(TopicListing listing) {
        return inTransaction(repository -> repository
                .list(
                        listing.dialect().name(),
                        listing.account(),
                        listing.region(),
                        Objects.requireNonNullElse(listing.after(), ""),
                        pattern(listing.prefix()),
                        listing.limit())
                .stream()
                .map(TopicEntity::topic)
                .toList());
    }

    @Override
    public List<Topic> search(String part, int limit) {
        return inTransaction(repository -> repository.search("%" + pattern(part), limit).stream()
                .map(TopicEntity::topic)
                .toList());
    }

    @Override
    public Optional<Topic> subscribe(TopicKey key, Subscription.Draft draft, long now) {
        return changed(key, topic -> {
            SubscriptionEntity added = new SubscriptionEntity(topic, draft, now);
            return topic.subscriptions().putIfAbsent(draft.name(), added) == null;
        });
    }

    @Override
    public Optional<Topic> change(
            TopicKey key, String subscription, UnaryOperator<Subscription.Definition> change, long now) {
        return changed(key, topic -> {
            SubscriptionEntity found = topic.subscriptions().get(subscription);
            if (found != null) {
                found.define(change.apply(found.definition()), now);
            }
            return found != null;
        });
    }

    @Override
    public Optional<Topic> unsubscribe(TopicKey key, String subscription) {
        return changed(key, topic -> {
            topic.subscriptions().remove(subscription);
            return true;
        });
    }

    /** Polled regularly, so it does not wait for JPA. */
    @Override
    public long changeNumber() {
        return changes.read();
    }

    /** Applies a change to a topic; empty if the topic does not exist or there is nothing to do. */
    private Optional<Topic> changed(TopicKey key, Predicate<TopicEntity> change) {
        for (int i = 1; ; i++) {
            try {
                return inTransaction(
                        repository -> repository.find(key).filter(change).map(topic -> {
                            repository.flush();
                            repository.countChange();
                            return topic.topic();
                        }));
            } catch (OptimisticLockingFailureException | DataIntegrityViolationException overtaken) {
                // DataIntegrityViolationException: another caller has added a subscription with the same name or
                // deleted the topic.
                if (i == MAX_TRIES) {
                    throw overtaken;
                }
            }
        }
    }

    private static String pattern(String prefix) {
        return prefix.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_") + "%";
    }

    private <T> T inTransaction(Function<TopicRepository, T> work) {
        TopicRepository repository = topics.getObject(); // outside the transaction: the first call creates it
        TransactionTemplate transaction = new TransactionTemplate(transactions.getObject());
        try {
            return Objects.requireNonNull(transaction.execute(status -> work.apply(repository)));
        } catch (PersistenceException failure) { // of reading subscriptions, which the repository does not translate
            throw DataAccessUtils.translateIfNecessary(failure, new HibernateJpaDialect());
        }
    }
}
