package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Dialect;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface WorkRequestRepository extends JpaRepository<WorkRequestEntity, String> {

    Optional<WorkRequestEntity> findByDialectAndId(Dialect dialect, String id);

    Optional<WorkRequestEntity> findByDialectAndRetryScopeAndRetryToken(Dialect dialect, String scope, String token);

    /** Lists work requests, newest first, starting after the one with the given time and ID. */
    @Query("""
            select w from WorkRequestEntity w
            where w.dialect = :dialect and w.account = :account and (:owner is null or w.owner = :owner)
              and w.acceptedAt <= :acceptedAt and (w.acceptedAt < :acceptedAt or w.id < :id)
            order by w.acceptedAt desc, w.id desc
            """)
    List<WorkRequestEntity> findPage(
            Dialect dialect, String account, @Nullable String owner, Instant acceptedAt, String id, Limit limit);

    @Query("""
            select w from WorkRequestEntity w
            where w.dialect = :dialect and w.account = :account and w.operation in :operations and w.acceptedAt > :after
            order by w.acceptedAt desc, w.id desc
            """)
    List<WorkRequestEntity> findLatest(
            Dialect dialect, String account, List<String> operations, Instant after, Limit limit);

    @Modifying
    @Query(
            "update WorkRequestEntity set fingerprint = :fingerprint where dialect = :dialect and id = :id and retryToken is not null")
    void replaceFingerprint(Dialect dialect, String id, String fingerprint);

    @Modifying
    @Query("""
            update WorkRequestEntity set retryScope = null, retryToken = null, fingerprint = null
            where dialect = :dialect and id = :id
            """)
    void clearToken(Dialect dialect, String id);

    @Modifying
    @Query("""
            update WorkRequestEntity set retryScope = null, retryToken = null, fingerprint = null
            where acceptedAt < :before and retryToken is not null
            """)
    int clearTokensAcceptedBefore(Instant before);

    @Modifying
    @Query("delete from WorkRequestEntity where dialect = :dialect and account = :account and operation in :operations")
    void deleteOfOperations(Dialect dialect, String account, List<String> operations);

    @Modifying
    @Query("delete from WorkRequestEntity where acceptedAt < :before")
    int deleteAcceptedBefore(Instant before);
}
