package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.DefinitionLimitException;

/**
 * Limits the size of all queues, consumer groups, topics, subscriptions, functions and mappings, because a server may
 * hold them all in memory. It takes no lock, so simultaneous changes can each exceed the limit by their own size.
 */
public final class DefinitionLimit {

    private final DefinitionSizeRepository sizes;
    private final long bytes;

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
        if (sizes.growsBeyond(bytes)) {
            throw new DefinitionLimitException(bytes);
        }
    }
}
