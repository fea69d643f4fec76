package dev.polyqueue.api.oci.resource;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.testtools.PendingWork;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Finishes an account's delayed work requests at once, which ends lifecycle states such as {@code CREATING}. */
@Component
class OciPendingWork implements PendingWork {

    private final QueueService queues;
    private final ClockRegistry clocks;

    OciPendingWork(QueueService queues, ClockRegistry clocks) {
        this.queues = queues;
        this.clocks = clocks;
    }

    @Override
    public void finish(String account) {
        long now = clocks.now(account);
        for (Queue queue : queues.outlines(account)) {
            if (queue.key().provider() == Provider.OCI && isBusy(queue, now)) {
                queues.revise(queue.key(), current -> Optional.of(finished(current)));
            }
        }
    }

    private static boolean isBusy(Queue engineQueue, long now) {
        OciQueue queue = new OciQueue(engineQueue);
        return Stream.concat(Stream.of(queue), queue.allConsumerGroups().stream())
                .anyMatch(resource -> resource.lifecycle().isInProgress(now));
    }

    private static Revision finished(Queue queue) {
        Revision revision = Revision.of(queue)
                .withDefinition(queue.definition()
                        .withAttributes(
                                ResourceAttributes.finished(queue.definition().attributes())));
        for (ConsumerGroup consumerGroup : queue.consumerGroups()) {
            var definition = consumerGroup.definition();
            revision = revision.withConsumerGroup(
                    consumerGroup.name(),
                    definition.withAttributes(ResourceAttributes.finished(definition.attributes())));
        }
        return revision;
    }
}
