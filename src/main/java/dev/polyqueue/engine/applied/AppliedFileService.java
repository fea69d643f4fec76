package dev.polyqueue.engine.applied;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads and writes the records of applied files. */
@Service
public class AppliedFileService {

    private static final int MAX_OTHER_FILES = 100;
    private static final Duration MAX_TURN = Duration.ofSeconds(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
    private static final Duration MAX_WAIT = MAX_TURN.multipliedBy(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final AppliedFileRepository repository;
    private final AppliedFileLock lock;
    private final ClockRegistry clocks;
    private final DefinitionLimit limit;

    AppliedFileService(
            AppliedFileRepository repository, AppliedFileLock lock, ClockRegistry clocks, DefinitionLimit limit) {
        this.repository = repository;
        this.lock = lock;
        this.clocks = clocks;
        this.limit = limit;
    }

    /**
     * Runs the work while no other server applies its files. The work runs outside a transaction.
     *
     * @throws StoreUnavailableException if this server's turn does not come
     */
    public <T> T exclusively(Supplier<T> work) {
        Deadline deadline = Deadline.after(MAX_WAIT);
        List<T> result = new ArrayList<>();
        while (!lock.tryWithLock(MAX_TURN, () -> result.add(work.get()))) {
            if (deadline.hasPassed()) {
                throw StoreUnavailableException.timedOut();
            }
            Deadline.after(POLL_INTERVAL).await();
        }
        return result.getFirst();
    }

    /**
     * Applies files and saves their records in one transaction.
     *
     * @param changes may be called more than once
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void atomically(Runnable changes) {
        limit.checkingAsAWhole(() -> CachedCopies.bypass(changes));
    }

    /** All records, with the most recently applied file first. */
    @Transactional(readOnly = true)
    public List<AppliedFile> all() {
        return repository.all();
    }

    /** The names of the files that have one. */
    @Transactional(readOnly = true)
    public Set<String> names() {
        return repository.names();
    }

    /** Changes a record's content, although its file has not been applied. */
    @Transactional
    public void revise(AppliedFile file) {
        repository.revise(file);
    }

    /** Stores some records, and forgets the oldest unnamed others if there are too many. */
    @Transactional
    public void save(List<AppliedFile> files) {
        long now = clocks.service().now();
        files.forEach(file -> repository.save(file, now));
        repository.removeOldest(MAX_OTHER_FILES, now);
    }
}
