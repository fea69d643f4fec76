package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.message.MessageObserver;
import java.util.List;

/**
 * Messages that were moved to a dead-letter queue.
 *
 * @param ids their former IDs
 * @param newIds their current IDs, in the same order
 */
public record MovedDeadLetters(DeadLetterRoute route, List<Long> ids, List<Long> newIds) {

    static MovedDeadLetters none(DeadLetterRoute route) {
        return new MovedDeadLetters(route, List.of(), List.of());
    }

    /** Reports the move. Must be called after the commit, in commit order. */
    public void report(MessageObserver observer) {
        if (!ids.isEmpty()) {
            observer.deadLettered(route.source(), route.source().primary(), route.target(), ids, newIds);
        }
    }
}
