package dev.polyqueue.engine.function;

import dev.polyqueue.engine.queue.QueueKey;
import java.util.UUID;

/**
 * Has the messages of a queue delivered to a function. A queue and a function have one mapping at most.
 *
 * @param queue may have been deleted, or created anew
 * @param attached whether a test has attached it. A reset removes it
 * @param modifiedAt epoch milliseconds, by the account's clock
 */
public record EventSourceMapping(
        UUID id, QueueKey queue, MappingDefinition definition, boolean attached, long modifiedAt) {

    public FunctionKey function() {
        return new FunctionKey(queue.account(), queue.region(), definition.functionName());
    }
}
