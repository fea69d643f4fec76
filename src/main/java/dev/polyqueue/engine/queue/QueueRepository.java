package dev.polyqueue.engine.queue;

import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;

/**
 * Stores queues. Reads that take no lock fetch the queue and its consumer groups in one statement, so that both are
 * from the same version. They use {@code join fetch}, because Hibernate translates a query with an entity graph anew
 * for each call.
 */
interface QueueRepository extends JpaRepository<QueueEntity, Long> {

    @Query("select q from QueueEntity q left join fetch q.consumerGroups where q.queueKey = :key")
    Optional<QueueEntity> findByQueueKey(QueueKey key);

    @Query("""
            select q from QueueEntity q left join fetch q.consumerGroups
            where q.id = (select min(n.id) from QueueEntity n
                          where n.queueKey.provider = :provider and n.queueKey.account = :account
                            and (:region is null or n.queueKey.region = :region) and n.queueKey.name = :name)
            """)
    Optional<QueueEntity> findOldest(Provider provider, String account, @Nullable String region, String name);

    /** Locks a queue against changes, purges and deletion until the transaction ends. */
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<QueueEntity> findForUpdateByQueueKey(QueueKey key);

    boolean existsByQueueKey(QueueKey key);

    @Query("select q from QueueEntity q left join fetch q.consumerGroups where q.id in :ids order by q.queueKey.name")
    List<QueueEntity> findByIdInOrderByQueueKeyName(List<Long> ids);

    @Query(
            "select q from QueueEntity q left join fetch q.consumerGroups where q.queueKey.account = :account order by q.id")
    List<QueueEntity> findByQueueKeyAccountOrderById(String account);

    /** @param characters the length of the attributes and tags of the queue and its consumer groups */
    record Size(long id, long characters) {}

    @Query("""
            select q.id, length(cast(q.attributes as String)) + length(cast(q.tags as String))
                + (select coalesce(sum(length(cast(g.attributes as String)) + length(cast(g.tags as String))), 0L)
                   from ConsumerGroupEntity g where g.queue.id = q.id)
            from QueueEntity q
            where q.id in :ids
            """)
    List<Size> findSizes(List<Long> ids);

    record Keyed(long id, long version, QueueKey key) {}

    @Query("select q.id, q.version, q.queueKey from QueueEntity q")
    List<Keyed> findKeys();

    /** A separate query, because a generic plan uses no index for an optional condition. */
    @Query("select q.id, q.version, q.queueKey from QueueEntity q where q.queueKey.account = :account")
    List<Keyed> findKeys(String account);

    @Query("""
            select q from QueueEntity q left join fetch q.consumerGroups
            where locate(q.queueKey.name, :address) > 0 or locate(:part, cast(q.attributes as String)) > 0
               or q.id in (select g.queue.id from ConsumerGroupEntity g
                           where locate(g.name, :address) > 0 or locate(:part, cast(g.attributes as String)) > 0)
            order by q.id
            """)
    List<QueueEntity> search(String address, String part);

    @Query("select q.id, q.version from QueueEntity q where q.id in :ids")
    List<QueueVersion> findVersions(List<Long> ids);

    @Query("""
            select q.id, q.version from QueueEntity q
            where q.queueKey.provider in :providers
              and (q.maxReceiveCount > 0 or exists (select 1 from q.consumerGroups g where g.maxReceiveCount > 0))
            """)
    List<QueueVersion> findWithReceiveLimit(List<Provider> providers);

    record Listed(long id, long version, String name) {}

    /** Lists one page of queues, sorted by name, without their definitions. */
    @Query("""
            select q.id, q.version, q.queueKey.name from QueueEntity q
            where q.queueKey.provider = :provider and q.queueKey.account = :account and q.queueKey.region = :region
              and q.queueKey.name > :after and q.queueKey.name >= :prefix and locate(:prefix, q.queueKey.name) = 1
            order by q.queueKey.name
            """)
    List<Listed> findPage(Provider provider, String account, String region, String after, String prefix, Limit limit);

    /**
     * Like {@link #findPage}, but lists the names.
     *
     * @param deadLetterQueue only queues with this dead-letter queue, or null for all
     */
    @Query("""
            select q.queueKey.name from QueueEntity q
            where q.queueKey.provider = :provider and q.queueKey.account = :account and q.queueKey.region = :region
              and q.queueKey.name > :after and q.queueKey.name >= :prefix and locate(:prefix, q.queueKey.name) = 1
              and (:deadLetterQueue is null or q.deadLetterQueue = :deadLetterQueue)
            order by q.queueKey.name
            """)
    List<String> findPageOfNames(
            Provider provider,
            String account,
            String region,
            String after,
            String prefix,
            @Nullable String deadLetterQueue,
            Limit limit);

    @Query(
            "select distinct q.queueKey.region from QueueEntity q where q.queueKey.provider = :provider order by q.queueKey.region")
    List<String> findRegions(Provider provider);

    @Query("""
            select min(q.queueKey.region) from QueueEntity q
            where q.queueKey.provider = :provider and q.queueKey.account = :account and q.queueKey.name = :name
            group by q.queueKey.name having count(case when q.queueKey.region = :region then 1 end) = 0
            """)
    Optional<String> findOtherRegion(Provider provider, String account, String region, String name);
}
