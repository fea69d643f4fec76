package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;

interface TopicRepository extends JpaRepository<TopicEntity, Long> {

    Optional<TopicEntity> findByProviderAndAccountAndRegionAndName(
            Provider provider, String account, String region, String name);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<TopicEntity> findForUpdateByProviderAndAccountAndRegionAndName(
            Provider provider, String account, String region, String name);

    default Optional<TopicEntity> find(TopicKey key) {
        return findByProviderAndAccountAndRegionAndName(key.provider(), key.account(), key.region(), key.name());
    }

    /** Locks a topic and its subscriptions against changes until the transaction ends. */
    default Optional<TopicEntity> lock(TopicKey key) {
        return findForUpdateByProviderAndAccountAndRegionAndName(
                key.provider(), key.account(), key.region(), key.name());
    }

    @Query("""
            select t from TopicEntity t
            where t.provider = :provider and t.account = :account and t.region = :region
              and t.name > :after and t.name >= :prefix and locate(:prefix, t.name) = 1
            order by t.name
            """)
    List<TopicEntity> findPage(
            Provider provider, String account, String region, String after, String prefix, Limit limit);

    @Query("""
            select t.name from TopicEntity t
            where t.provider = :provider and t.account = :account and t.region = :region
              and t.name > :after and t.name >= :prefix and locate(:prefix, t.name) = 1
            order by t.name
            """)
    List<String> findPageOfNames(
            Provider provider, String account, String region, String after, String prefix, Limit limit);

    /** A topic and the earliest expiry time among its subscriptions. */
    record Expiry(Provider provider, String account, String region, String name, Instant at) {

        TopicKey topic() {
            return new TopicKey(provider, account, region, name);
        }
    }

    @Query("""
            select t.provider, t.account, t.region, t.name, min(s.expiresAt)
            from SubscriptionEntity s join TopicEntity t on t.id = s.topicId
            where s.expiresAt <= :time
            group by t.provider, t.account, t.region, t.name
            """)
    List<Expiry> findExpiries(Instant time);

    @Query("""
            select t.id, t.version from TopicEntity t
            where t.provider = :provider and t.account = :account and t.region = :region and t.name = :name
            """)
    Optional<TopicVersion> findVersion(Provider provider, String account, String region, String name);

    @Query("select t.id, t.version from TopicEntity t where t.id = :id")
    Optional<TopicVersion> findVersion(long id);

    @Query("select t.id, t.version from TopicEntity t where t.id in :ids")
    Set<TopicVersion> findVersions(List<Long> ids);

    @Query("""
            select t.id, t.version from TopicEntity t
            where (:anyAccount = true or t.account in :accounts) and locate(upper(:part), upper(t.name)) > 0
            order by t.name, t.account, t.region
            """)
    List<TopicVersion> search(boolean anyAccount, Set<String> accounts, String part, Limit limit);

    /** Like {@link #search}, without a list, for which Hibernate would translate the query anew for each call. */
    @Query("""
            select t.id, t.version from TopicEntity t
            where t.account = :account and locate(upper(:part), upper(t.name)) > 0
            order by t.name, t.region
            """)
    List<TopicVersion> searchIn(String account, String part, Limit limit);
}
