package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.message.MessageObserver;
import java.util.List;

/**
 * Messages that were moved to a dead-letter queue.
 *
 * @param ids the IDs that they had
 * @param newIds those that they have now, in the same order
 */
public record MovedDeadLetters(DeadLetterRoute route, List<Long> ids, List<Long> newIds) {

    static MovedDeadLetters none(DeadLetterRoute route) {
        return new MovedDeadLetters(route, List.of(), List.of());
    }

    /** To be called after the commit, in the order of commits. */
    public void report(MessageObserver observer) {
        if (!ids.isEmpty()) {
            observer.deadLettered(route.source(), route.source().primary(), route.target(), ids, newIds);
        }
    }
}
