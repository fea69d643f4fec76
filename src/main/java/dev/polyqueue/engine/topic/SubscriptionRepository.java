package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface SubscriptionRepository extends JpaRepository<SubscriptionEntity, Long> {

    Optional<SubscriptionEntity> findByTopicIdAndName(long topicId, String name);

    Optional<SubscriptionEntity> findFirstByTopicIdAndEndpointAndFormat(long topicId, String endpoint, String format);

    List<SubscriptionEntity> findByTopicIdAndNameIn(long topicId, Collection<String> names);

    List<SubscriptionEntity> findByTopicIdAndVersionGreaterThan(long topicId, long version);

    List<SubscriptionEntity> findByTopicIdAndExpiresAtLessThanEqual(long topicId, Instant time);

    @Query("select s.id from SubscriptionEntity s where s.topicId = :topicId")
    Set<Long> findIds(long topicId);

    @Modifying
    @Query("delete from SubscriptionEntity where topicId = :topicId and id in :ids")
    int remove(long topicId, Collection<Long> ids);

    /** A subscription's ID, with its topic's ID and version. */
    record Place(long id, long topicId, long topicVersion) {}

    @Query("""
            select s.id, t.id, t.version from SubscriptionEntity s join TopicEntity t on t.id = s.topicId
            where t.provider = :provider and t.region = :region and s.id > :afterId
              and cast(function('jsonb_extract_path_text', s.attributes, :attribute) as String) = :value
            order by s.id
            """)
    List<Place> findPage(Provider provider, String region, String attribute, String value, long afterId, Limit limit);

    @Query("""
            select count(s) from SubscriptionEntity s join TopicEntity t on t.id = s.topicId
            where t.provider = :provider and s.deadLetterQueue = :name
              and coalesce(s.deadLetterAccount, t.account) = :account
              and coalesce(s.deadLetterRegion, t.region) = :region
            """)
    long countWithDeadLetterQueue(Provider provider, String account, String region, String name);
}
