package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Creates a queue when a request first names it, if {@code polyqueue.sqs.auto-create-queues} is set. */
@Component
class SqsQueueAutoCreator {

    private final QueueService queues;
    private final SqsAccessControl access;
    private final WrongRegionLog wrongRegions;
    private final boolean enabled;
    private final QueueTemplate template;

    SqsQueueAutoCreator(
            QueueService queues,
            SqsAccessControl access,
            WrongRegionLog wrongRegions,
            SqsSettings settings,
            @Nullable QueueTemplate template) {
        this.queues = queues;
        this.access = access;
        this.wrongRegions = wrongRegions;
        this.enabled = settings.autoCreateQueues();
        this.template = template == null ? QueueTemplate.DEFAULTS : template;
    }

    /**
     * Creates a queue that a request did not find. Its name decides whether it is a FIFO queue.
     *
     * @throws AwsException {@code QueueDoesNotExist} if auto-creation is off, or the caller could not create the queue
     *     itself
     */
    Queue create(QueueKey key, AwsCaller caller) {
        if (!enabled
                || !QueueNames.isValid(key.name(), QueueNames.kindOf(key.name()))
                || !access.mayCreate(caller, key)) {
            wrongRegions.recordMissing(key, caller);
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        return create(key, template);
    }

    private Queue create(QueueKey key, QueueTemplate from) {
        QueueKind kind = QueueNames.kindOf(key.name());
        Map<QueueAttribute, String> attributes = from.attributesFor(kind);
        QueueTemplate.DeadLetters deadLetters = from.deadLetters();
        if (deadLetters != null) {
            sibling(key, deadLetters.queue()).ifPresent(target -> {
                if (queues.find(target).isEmpty()) {
                    create(target, QueueTemplate.DEFAULTS);
                }
                RedrivePolicy policy = new RedrivePolicy(QueueArn.of(target), deadLetters.maxReceiveCount());
                attributes.put(QueueAttribute.REDRIVE_POLICY, policy.text());
            });
        }
        Map<Forwarding, String> destinations = new EnumMap<>(Forwarding.class);
        from.destinations()
                .forEach((forwarding, name) ->
                        sibling(key, name).ifPresent(target -> destinations.put(forwarding, target.name())));
        QueueDefinition definition =
                Forwarding.changed(QueueAttributes.newQueue(kind, attributes, from.tags()), destinations);
        return queues.create(new QueueDraft(key, kind, definition))
                .or(() -> queues.find(key)) // another request was faster
                .orElseThrow(SqsError.QUEUE_DOES_NOT_EXIST::exception);
    }

    /**
     * The key of a queue that the template names, with this queue's kind; empty if the name is invalid or is this
     * queue's own.
     */
    private static Optional<QueueKey> sibling(QueueKey key, String name) {
        QueueKind kind = QueueNames.kindOf(key.name());
        return Optional.of(key.sibling(QueueNames.withSuffixOf(kind, name)))
                .filter(other -> QueueNames.isValid(other.name(), kind) && !other.equals(key));
    }
}
