package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Provider;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface WorkRequestRepository extends JpaRepository<WorkRequestEntity, String> {

    Optional<WorkRequestEntity> findByProviderAndId(Provider provider, String id);

    Optional<WorkRequestEntity> findByProviderAndRetryScopeAndRetryToken(Provider provider, String scope, String token);

    /** Lists work requests, newest first, starting after the one with the given time and ID. */
    @Query("""
            select w from WorkRequestEntity w
            where w.provider = :provider and w.account = :account and (:owner is null or w.owner = :owner)
              and w.acceptedAt <= :acceptedAt and (w.acceptedAt < :acceptedAt or w.id < :id)
            order by w.acceptedAt desc, w.id desc
            """)
    List<WorkRequestEntity> findPage(
            Provider provider, String account, @Nullable String owner, Instant acceptedAt, String id, Limit limit);

    @Modifying
    @Query(
            "update WorkRequestEntity set fingerprint = :fingerprint where provider = :provider and id = :id and retryToken is not null")
    void replaceFingerprint(Provider provider, String id, String fingerprint);

    @Modifying
    @Query("""
            update WorkRequestEntity set retryScope = null, retryToken = null, fingerprint = null
            where provider = :provider and id = :id
            """)
    void clearToken(Provider provider, String id);

    @Modifying
    @Query("""
            update WorkRequestEntity set retryScope = null, retryToken = null, fingerprint = null
            where acceptedAt < :before and retryToken is not null
            """)
    int clearTokensAcceptedBefore(Instant before);

    @Modifying
    @Query(
            "delete from WorkRequestEntity where provider = :provider and account = :account and operation in :operations")
    void deleteOfOperations(Provider provider, String account, List<String> operations);

    @Modifying
    @Query("delete from WorkRequestEntity where acceptedAt < :before")
    int deleteAcceptedBefore(Instant before);
}
