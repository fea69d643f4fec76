package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.QueueRepository.Keyed;
import dev.polyqueue.engine.queue.QueueRepository.Size;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.TransactionRunner;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reads queues from the database for {@link QueueCache}. */
@Service
public class QueueLoader {

    /** A statement can have only so many parameters. */
    private static final int IDS_PER_QUERY = 1_000;

    private static final int CHARACTERS_PER_QUERY = 1 << 20;

    private final QueueRepository repository;
    private final EntityManager entities;
    private final ChangeCounter changes;
    private final TransactionRunner transactions;

    QueueLoader(
            QueueRepository repository, EntityManager entities, ChangeCounter changes, TransactionRunner transactions) {
        this.repository = repository;
        this.entities = entities;
        this.changes = changes;
        this.transactions = transactions;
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

    /**
     * The queues with the given policy that limit the receive count, for all consumer groups or for one.
     *
     * @param known an earlier result. Only the queues that are new or have changed since are read
     */
    @Transactional(readOnly = true)
    public List<Queue> withReceiveLimit(DeadLetterPolicy policy, List<Queue> known) {
        Set<QueueVersion> wanted = new HashSet<>(repository.findWithReceiveLimit(policy.providers()));
        List<Queue> queues = new ArrayList<>(known);
        queues.removeIf(queue -> !wanted.remove(QueueVersion.of(queue)));
        inChunks(wanted.stream().map(QueueVersion::id).toList(), repository::findByIdInOrderByQueueKeyName)
                .forEach(entity -> queues.add(detach(entity)));
        return queues;
    }

    /** @param account null for all accounts */
    List<Keyed> keys(@Nullable String account) {
        return transactions.call(() -> account == null ? repository.findKeys() : repository.findKeys(account));
    }

    /** Splits queues into chunks that are small enough for {@link #findAll}, however large their definitions are. */
    List<List<Long>> chunks(List<Long> ids) {
        List<List<Long>> chunks = new ArrayList<>();
        List<Long> chunk = new ArrayList<>();
        long characters = 0;
        Stream<Size> all = inChunks(ids, some -> transactions.call(() -> repository.findSizes(some)));
        for (Iterator<Size> sizes = all.iterator(); sizes.hasNext(); ) {
            Size size = sizes.next();
            chunk.add(size.id());
            characters += size.characters();
            if (!sizes.hasNext() || chunk.size() == IDS_PER_QUERY || characters >= CHARACTERS_PER_QUERY) {
                chunks.add(chunk);
                chunk = new ArrayList<>();
                characters = 0;
            }
        }
        return chunks;
    }

    List<Queue> findAll(List<Long> ids) {
        return transactions.call(() -> repository.findByIdInOrderByQueueKeyName(ids).stream()
                .map(this::detach)
                .toList());
    }

    /** The current versions of those of the queues that still exist. */
    @Transactional(readOnly = true)
    Set<QueueVersion> versions(List<Long> ids) {
        return inChunks(ids, repository::findVersions).collect(Collectors.toSet());
    }

    private static <T> Stream<T> inChunks(List<Long> ids, Function<List<Long>, List<T>> query) {
        return IntStream.iterate(0, start -> start < ids.size(), start -> start + IDS_PER_QUERY)
                .mapToObj(start -> ids.subList(start, Math.min(start + IDS_PER_QUERY, ids.size())))
                .flatMap(chunk -> query.apply(chunk).stream());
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
