package dev.polyqueue.engine.message.deadletter.move;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.Collection;
import org.springframework.stereotype.Component;

/**
 * Decides how long exhausted messages wait for the server that has claimed their last attempt, and has neither
 * confirmed it nor taken it back. The wait begins when this server first meets the claim, because a stalled commit can
 * appear any time after the visibility timeout.
 */
@Component
public class UnconfirmedReceiveTracker {

    /** Longer than a server needs to replace silent database connections. After that, it has probably died. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int MAX_CLAIMS = 10_000;

    private final Clock realClock;
    private final Cache<Long, Long> waitEnds = Caffeine.newBuilder()
            .maximumSize(MAX_CLAIMS)
            .executor(Runnable::run)
            .build();

    UnconfirmedReceiveTracker(ClockRegistry clocks) {
        this.realClock = clocks.service();
    }

    /** Ends the wait for a claim that this server has handed out, but could not confirm in the database. */
    public void handedOut(long changeId) {
        waitEnds.put(changeId, Long.MIN_VALUE);
    }

    /** Whether the last receive of any of these messages may still be taken back. */
    boolean mustWaitFor(Collection<RowVersion> exhausted) {
        long now = realClock.now();
        return exhausted.stream()
                .filter(RowVersion::unconfirmed)
                .map(row -> waitEnds.get(row.changeId(), _ -> now + PATIENCE.toMillis()))
                .max(Long::compare)
                .filter(end -> now < end)
                .isPresent();
    }
}
