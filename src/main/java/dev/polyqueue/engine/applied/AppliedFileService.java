package dev.polyqueue.engine.applied;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.time.Duration;
import java.util.List;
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

    AppliedFileService(AppliedFileRepository repository, AppliedFileLock lock, ClockRegistry clocks) {
        this.repository = repository;
        this.lock = lock;
        this.clocks = clocks;
    }

    /**
     * Runs the work while no other server applies its files. The work runs outside a transaction.
     *
     * @throws StoreUnavailableException if this server's turn does not come
     */
    public void exclusively(Runnable work) {
        Deadline deadline = Deadline.after(MAX_WAIT);
        while (!lock.tryWithLock(MAX_TURN, work)) {
            if (deadline.hasPassed()) {
                throw StoreUnavailableException.timedOut();
            }
            Deadline.after(POLL_INTERVAL).await();
        }
    }

    /** All records, with the most recently applied file first. */
    @Transactional(readOnly = true)
    public List<AppliedFile> all() {
        return repository.all();
    }

    /** Stores the records of a server's files, and forgets the oldest others if there are too many. */
    @Transactional
    public void save(List<AppliedFile> files) {
        long now = clocks.service().now();
        files.forEach(file -> repository.save(file, now));
        repository.removeOldest(MAX_OTHER_FILES, now);
    }
}
