package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.task.TaskProgress;
import jakarta.persistence.LockModeType;
import jakarta.persistence.QueryHint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Timeouts;
import org.hibernate.jpa.SpecHints;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.QueryHints;

interface MoveTaskRepository extends JpaRepository<MoveTaskEntity, String> {

    /** The states of tasks that have not ended. */
    Set<Status> ACTIVE = Set.of(Status.RUNNING, Status.CANCELLING);

    /** Names the states literally, because Hibernate would translate a query with a list parameter at every poll. */
    @Query("select id from MoveTaskEntity where status in (RUNNING, CANCELLING) order by startedAt, id")
    List<String> findActiveIds();

    @Query("""
            select new dev.polyqueue.engine.task.TaskProgress(id, moved) from MoveTaskEntity
            where status = RUNNING and perSecond is not null and source.account = :account""")
    List<TaskProgress> findRateLimited(String account);

    boolean existsByQueueIdAndStatusIn(long queueId, Set<Status> states);

    List<MoveTaskEntity> findByQueueIdOrderByStartedAtDesc(long queueId, Limit limit);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<MoveTaskEntity> findForUpdateById(String id);

    /** Uses {@code SKIP LOCKED}, so the result is also empty while another server works on the task. */
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @QueryHints(@QueryHint(name = SpecHints.HINT_SPEC_LOCK_TIMEOUT, value = "" + Timeouts.SKIP_LOCKED_MILLI))
    Optional<MoveTaskEntity> findUnlessLockedByIdAndStatusIn(String id, Set<Status> states);
}
