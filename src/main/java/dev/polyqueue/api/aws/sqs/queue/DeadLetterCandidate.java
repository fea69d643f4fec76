package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A queue that others may name as their dead-letter queue.
 *
 * @param attributes the attributes that only SQS uses
 */
public record DeadLetterCandidate(QueueKind kind, Map<String, String> attributes) {

    /** Finds the targets among the existing queues. */
    public static Function<QueueKey, Optional<DeadLetterCandidate>> in(QueueService queues) {
        return key -> queues.find(key)
                .map(queue ->
                        new DeadLetterCandidate(queue.kind(), queue.definition().attributes()));
    }
}
