package dev.polyqueue.admin.console.queue;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Remembers when a client or a trigger last asked this server for each queue's messages. Uses at most 10 MB. */
@Component
@ConditionalOnConsole
final class PollTracker implements MessageObserver {

    private static final int MAX_QUEUES = 100_000;

    /** {@link System#nanoTime} by queue ID. The values are mutable, so that a receive does not lock the cache. */
    private final Cache<Long, AtomicLong> lastPolls = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_QUEUES)
            .build();

    @Override
    public void polled(Receive request) {
        long now = System.nanoTime();
        lastPolls.get(request.queue().id(), _ -> new AtomicLong(now)).set(now);
    }

    /** The age of the latest receive request; null if there has been none. */
    @Nullable
    Long secondsSincePoll(long queueId) {
        AtomicLong last = lastPolls.getIfPresent(queueId);
        return last == null ? null : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - last.get());
    }
}
