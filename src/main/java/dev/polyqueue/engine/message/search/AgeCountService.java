package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Counts the messages that a pause, a purge or a shorter period affects. It reads them all, up to a limit. */
@Service
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class AgeCountService {

    /** Nobody should wait long to pause a queue. PostgreSQL counts this many in less than a second. */
    public static final long MAX_COUNTED = 1_000_000;

    private final AgeCountRepository repository;

    AgeCountService(AgeCountRepository repository) {
        this.repository = repository;
    }

    /**
     * Counts the unexpired messages of some groups, by when they were sent.
     *
     * @param now epoch milliseconds on the account's clock, like {@code sentUntil}
     */
    public AgeCount inQueue(Queue queue, List<ConsumerGroup> groups, long now, long sentUntil, long limit) {
        return repository.inQueue(queue, groups, queue.expiredUntil(now), sentUntil, limit);
    }

    /** Counts the archived messages of all a queue's groups, by when they finished. */
    public AgeCount inArchives(Queue queue, long finishedUntil, long limit) {
        return repository.inArchives(queue, finishedUntil, limit);
    }
}
