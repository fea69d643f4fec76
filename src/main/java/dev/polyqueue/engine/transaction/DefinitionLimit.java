package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.DefinitionLimitException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of all queues, consumer groups, topics, subscriptions, functions and mappings, because a server may
 * hold them all in memory. It takes no lock, so simultaneous changes can each exceed the limit by their own size.
 */
public final class DefinitionLimit {

    private final DefinitionSizeRepository sizes;
    private final long bytes;
    private final ThreadLocal<Boolean> exempt = ThreadLocal.withInitial(() -> false);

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
        if (!exempt.get() && sizes.growsBeyond(bytes)) {
            throw new DefinitionLimitException(bytes);
        }
    }

    /** Lets this thread's changes exceed the limit. Only for the operator's own files, which no caller can enlarge. */
    public void exempting(Runnable changes) {
        boolean before = exempt.get();
        exempt.set(true);
        try {
            changes.run();
        } finally {
            exempt.set(before);
        }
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
