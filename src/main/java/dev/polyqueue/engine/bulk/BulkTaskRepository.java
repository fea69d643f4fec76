package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.task.TaskProgress;
import jakarta.persistence.LockModeType;
import jakarta.persistence.QueryHint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Timeouts;
import org.hibernate.jpa.SpecHints;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.QueryHints;

interface BulkTaskRepository extends JpaRepository<BulkTaskEntity, String> {

    List<BulkTaskEntity> findByQueueIdAndActionNotAndOwnerIsNullOrderByCreatedAtDescIdAsc(
            long queueId, BulkAction action, Limit limit);

    /** The newest first. */
    @Query("""
            select id from BulkTaskEntity where queueId = :queueId and action = :action and origin = :origin
            order by createdAt desc, id""")
    List<String> findIds(long queueId, BulkAction action, String origin);

    /** The newest first. */
    @Query("select id from BulkTaskEntity where queueId = :queueId and owner = :owner order by createdAt desc, id")
    List<String> findPreviewIds(long queueId, String owner);

    /** Spares a preview that has been started meanwhile. */
    @Modifying
    @Query("delete from BulkTaskEntity where id in :ids and owner = :owner")
    void deletePreviews(List<String> ids, String owner);

    @Query("select id from BulkTaskEntity where status = RUNNING order by createdAt, id")
    List<String> findRunningIds();

    @Query("""
            select new dev.polyqueue.engine.task.TaskProgress(id, done) from BulkTaskEntity
            where status = RUNNING and perSecond is not null and queueKey.account = :account""")
    List<TaskProgress> findRateLimited(String account);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<BulkTaskEntity> findForUpdateByIdAndStatusIn(String id, Set<Status> states);

    /** Uses {@code SKIP LOCKED}, so the result is also empty while another server works on the task. */
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @QueryHints(@QueryHint(name = SpecHints.HINT_SPEC_LOCK_TIMEOUT, value = "" + Timeouts.SKIP_LOCKED_MILLI))
    Optional<BulkTaskEntity> findUnlessLockedByIdAndStatus(String id, Status status);

    /** Fails the tasks whose selection has made no progress since the given time. */
    @Modifying
    @Query("update BulkTaskEntity set status = FAILED where status = SELECTING and progressedAt < :before")
    void failInterrupted(Instant before);

    /** Deletes the tasks that have ended, or have waited for their start, since the given time. */
    @Modifying
    @Query("delete from BulkTaskEntity where progressedAt < :before and status <> RUNNING")
    int deleteIdle(Instant before);
}
