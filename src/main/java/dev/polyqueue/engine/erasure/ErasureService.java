package dev.polyqueue.engine.erasure;

import dev.polyqueue.engine.erasure.Erasure.Status;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Records the progress of erasures. */
@Service
public class ErasureService {

    /** As long as the tasks that it starts. */
    private static final Duration KEPT = Duration.ofDays(1);

    /** After this time without progress, its server counts as stopped. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private final ErasureRepository repository;
    private final ClockRegistry clocks;

    ErasureService(ErasureRepository repository, ClockRegistry clocks) {
        this.repository = repository;
        this.clocks = clocks;
    }

    /** Creates one that is counting, and deletes the old ones. */
    @Transactional
    public Erasure create(String owner, String details) {
        long now = clocks.service().now();
        repository.deleteIdle(now - KEPT.toMillis());
        Erasure erasure = new Erasure(UUID.randomUUID().toString(), owner, Status.COUNTING, details);
        repository.insert(erasure, now);
        return erasure;
    }

    @Transactional(readOnly = true)
    public Optional<Erasure> find(String id) {
        return repository.find(id, clocks.service().now() - MAX_SILENCE.toMillis());
    }

    /**
     * Records progress. Returns false if the erasure is gone or has another status.
     *
     * @param details null to keep them
     */
    @Transactional
    public boolean change(String id, Status current, Status next, @Nullable String details) {
        return repository.change(id, current, next, details, clocks.service().now());
    }

    /** Deletes one unless it has been started, and returns whether it has. */
    @Transactional
    public boolean discard(String id) {
        return repository.discard(id);
    }
}
