package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.transaction.ChangeCounter;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reads queues from the database for {@link QueueCache}. */
@Service
public class QueueLoader {

    private final QueueRepository repository;
    private final EntityManager entities;
    private final ChangeCounter changes;

    QueueLoader(QueueRepository repository, EntityManager entities, ChangeCounter changes) {
        this.repository = repository;
        this.entities = entities;
        this.changes = changes;
    }

    @Transactional(readOnly = true)
    public Optional<Queue> find(QueueKey key) {
        return repository.findByQueueKey(key).map(this::detach);
    }

    /** Like {@link #find}, but in a new transaction. */
    @Transactional(readOnly = true, propagation = Propagation.REQUIRES_NEW)
    public Optional<Queue> findSeparately(QueueKey key) {
        return find(key);
    }

    /** The queues with the given policy that limit the receive count, for all consumer groups or for one. */
    @Transactional(readOnly = true)
    public List<Queue> withReceiveLimit(DeadLetterPolicy policy) {
        return repository.findWithReceiveLimit(policy.providers()).stream()
                .map(this::detach)
                .toList();
    }

    /** A number that changes whenever a queue changes on any server. */
    @Transactional(readOnly = true)
    public long changeNumber() {
        return changes.read();
    }

    /**
     * Converts the entity and detaches it. Otherwise a later read or lock in the same transaction would get this state
     * from Hibernate instead of the current row.
     */
    Queue detach(QueueEntity entity) {
        Queue queue = entity.toQueue();
        entities.detach(entity);
        return queue;
    }

    /**
     * Returns a managed entity for a locked queue. Reloads it if a lookup has detached it meanwhile, because changes to
     * a detached entity would be lost.
     */
    QueueEntity managed(QueueEntity entity) {
        return entities.contains(entity)
                ? entity
                : repository.findByQueueKey(entity.toQueue().key()).orElseThrow();
    }
}
