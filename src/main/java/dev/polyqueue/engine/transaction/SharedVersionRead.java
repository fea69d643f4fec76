package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Locks;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the database whether cached copies are current. One read runs at a time, with a pause after it, and serves all
 * who were waiting when it began. So a flood of refused requests costs one connection, and 500 reads a second at most.
 *
 * @param <V> an ID with its version
 */
public final class SharedVersionRead<V> {

    private static final Duration PAUSE = Duration.ofMillis(2);

    /** The callers that one read serves. */
    private static final class Round<V> {
        final Set<Long> ids = new HashSet<>();

        @Nullable
        Set<V> current;
    }

    private final Function<List<Long>, Set<V>> read;
    private final Duration maxWait;

    /** Fair, so that a round's callers leave before the next read begins. */
    private final Lock turn = new ReentrantLock(true);

    private Round<V> next = new Round<>();
    private Deadline pause = Deadline.after(Duration.ZERO);

    /** @param read returns the versions of those of the IDs that still exist */
    public SharedVersionRead(Function<List<Long>, Set<V>> read, DatabaseTimeouts timeouts) {
        this.read = read;
        this.maxWait = timeouts.request();
    }

    /** Blocks for a read that begins after this call, and so sees every change that was acknowledged before. */
    public boolean isCurrent(long id, V version) {
        Round<V> round = join(id);
        return Locks.holding(turn, maxWait, () -> resultOf(round).contains(version));
    }

    private synchronized Round<V> join(long id) {
        next.ids.add(id);
        return next;
    }

    /** If the read fails, the round's next caller tries again. */
    private Set<V> resultOf(Round<V> round) {
        if (round.current == null) {
            pause.await();
            try {
                round.current = read.apply(close(round));
            } finally {
                pause = Deadline.after(PAUSE);
            }
        }
        return round.current;
    }

    private synchronized List<Long> close(Round<V> round) {
        if (round.equals(next)) {
            next = new Round<>();
        }
        return List.copyOf(round.ids);
    }
}
