package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.DefinitionLimitException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of all queues, consumer groups, topics, subscriptions, functions and mappings, because a server may
 * hold them all in memory. A single change takes no lock, so simultaneous ones can each exceed the limit by their own
 * size.
 */
public final class DefinitionLimit {

    /** The last check of {@link #checkingAsAWhole} decides. Earlier ones only cut a hopeless transaction short. */
    private static final int CHANGES_PER_EARLY_CHECK = 10;

    /** Within {@link #checkingAsAWhole}, how many changes were subject to the limit. */
    private static final ScopedValue<AtomicInteger> CHECKED = ScopedValue.newInstance();

    private final DefinitionSizeRepository sizes;
    private final long bytes;
    private final ScopedValue<Boolean> exempt = ScopedValue.newInstance();

    public DefinitionLimit(DefinitionSizeRepository sizes, long bytes) {
        this.sizes = sizes;
        this.bytes = bytes;
    }

    /**
     * Checks the flushed changes of the current transaction. Those that add nothing pass even above the limit.
     *
     * @throws DefinitionLimitException which must roll the transaction back
     */
    public void check() {
        if (exempt.isBound()) {
            return;
        }
        boolean isDue = !CHECKED.isBound() || CHECKED.get().incrementAndGet() % CHANGES_PER_EARLY_CHECK == 0;
        if (isDue && sizes.growsBeyond(bytes)) {
            throw new DefinitionLimitException(bytes);
        }
    }

    /**
     * Makes many changes as the last step of the current transaction. Such transactions cannot see each other's size,
     * so they take turns to check again and commit.
     *
     * @throws DefinitionLimitException which must roll the transaction back
     */
    public void checkingAsAWhole(Runnable changes) {
        AtomicInteger checked = new AtomicInteger();
        ScopedValue.where(CHECKED, checked).run(changes);
        if (checked.get() > 0) {
            sizes.lock();
            check();
        }
    }

    /** Lets this thread's changes exceed the limit. Only for the operator's own files, which no caller can enlarge. */
    public void exempting(Runnable changes) {
        ScopedValue.where(exempt, true).run(changes);
    }

    /**
     * Checks that the whole queues and topics of some accounts may be loaded together.
     *
     * @throws DefinitionLimitException if they alone exceed the limit
     */
    public void checkLoadable(Set<String> accounts) {
        if (sizes.exceed(accounts, true, bytes)) {
            throw new DefinitionLimitException(bytes);
        }
    }

    /**
     * Like {@link #checkLoadable}, for only the topics.
     *
     * @param accounts null for all
     */
    public void checkTopicsLoadable(@Nullable Set<String> accounts) {
        if (sizes.exceed(accounts, false, bytes)) {
            throw new DefinitionLimitException(bytes);
        }
    }
}
