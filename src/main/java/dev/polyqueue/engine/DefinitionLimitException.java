package dev.polyqueue.engine;

/** A change would make the stored definitions grow beyond their limit. Nothing was changed. */
public final class DefinitionLimitException extends EngineException {

    public DefinitionLimitException(long limitBytes) {
        super(
                "The stored queues, topics, subscriptions and mappings may take at most " + limitBytes
                        + " bytes. Delete some, or raise POLYQUEUE_DEFINITION_LIMIT",
                null);
    }
}
