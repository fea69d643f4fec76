package dev.polyqueue.engine.message.batch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.queue.Queue;
import java.util.Objects;
import org.springframework.stereotype.Component;

/**
 * Estimates the bytes that a deletion copies to the archive, so that no batch holds up the writer with hundreds of
 * large bodies. A receipt has no size, so it goes by the messages that this server has lately delivered from the queue.
 */
@Component
class ArchiveCostEstimator {

    private static final int MAX_QUEUES = 10_000;

    /** Assumed for a message that another server has delivered. */
    private static final long UNKNOWN_BYTES = 64 << 10;

    /** The estimate rises at once, but falls slowly, because large messages may still be in flight. */
    private static final double DECAY_PER_CLAIM = 0.99;

    private final ArchivePolicy policy;
    private final Cache<Long, Long> bytesPerMessage = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_QUEUES)
            .build();

    ArchiveCostEstimator(ArchivePolicy policy) {
        this.policy = policy;
    }

    void delivered(Queue queue, int messages, long bytes) {
        if (messages > 0 && archives(queue)) {
            bytesPerMessage
                    .asMap()
                    .merge(
                            queue.id(),
                            bytes / messages,
                            (earlier, latest) -> Math.max((long) (earlier * DECAY_PER_CLAIM), latest));
        }
    }

    long ofDeleting(Queue queue, int messages) {
        return archives(queue)
                ? messages * Objects.requireNonNullElse(bytesPerMessage.getIfPresent(queue.id()), UNKNOWN_BYTES)
                : 0;
    }

    private boolean archives(Queue queue) {
        return !policy.periodOf(queue).isZero();
    }
}
