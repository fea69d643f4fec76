package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.api.oci.resource.OciResourceService;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.OperationType;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Purges the messages or dead letters of a queue. The method is not transactional, because it waits for engine steps on
 * other threads, and holding the queue lock meanwhile would block PutMessages (contract section 2.2).
 */
@Service
class OciPurgeService {

    private static final String ALL_CONSUMER_GROUPS = "all";

    private final QueueService queues;
    private final MessageService messages;
    private final OciQueueDirectory directory;
    private final OciResourceService resources;
    private final OciWorkRequestService workRequests;
    private final TransactionRunner transactions;

    OciPurgeService(
            QueueService queues,
            MessageService messages,
            OciQueueDirectory directory,
            OciResourceService resources,
            OciWorkRequestService workRequests,
            TransactionRunner transactions) {
        this.queues = queues;
        this.messages = messages;
        this.directory = directory;
        this.resources = resources;
        this.workRequests = workRequests;
        this.transactions = transactions;
    }

    /** Returns the OCID of the work request. */
    String purge(String queueId, PurgeQueueDetails details, Precondition precondition, OciCaller caller) {
        OciQueue target = directory.queue(queueId, caller);
        target.checkMayNameConsumerGroup(details.consumerGroupId());
        Predicate<String> names = consumerGroupNames(target, details.consumerGroupId());
        Predicate<ConsumerGroup> chosen = consumerGroup -> details.purgeType().includes(consumerGroup, names);
        if (details.channelIds() != null) {
            List<Channel> channels =
                    details.channelIds().stream().map(Channel::named).toList();
            return CachedCopies.runOnce(() -> purgeChannels(target, chosen, channels, precondition));
        }
        Futures.await(messages.moveDueDeadLetters(target.engineQueue())); // they no longer count as normal messages
        Work work = workRequests.accept(target.account(), OperationType.PURGE_QUEUE);
        transactions.call(() -> {
            resources.markBusy(target, work, precondition);
            return queues.purge(target.key(), chosen);
        });
        return work.id();
    }

    /**
     * The work request and the new etag appear only after the last step. An interrupted purge leaves neither, and the
     * client can repeat the same request.
     */
    private String purgeChannels(
            OciQueue target, Predicate<ConsumerGroup> chosen, List<Channel> channels, Precondition precondition) {
        Queue queue = resources.check(target, precondition).engineQueue();
        List<ConsumerGroup> consumerGroups =
                queue.allConsumerGroups().stream().filter(chosen).toList();
        messages.purge(queue, consumerGroups, channels);
        return transactions.call(() -> {
            OciQueue current = resources.check(target, Precondition.NONE);
            // A dead letter may have escaped the steps by moving to a consumer group's new ID.
            if (consumerGroups.stream().anyMatch(group -> hasNewId(group, current.engineQueue()))) {
                throw OciErrors.incorrectState(target.id() + " was purged by another request in the meantime");
            }
            Work work = workRequests.accept(target.account(), OperationType.PURGE_QUEUE);
            resources.recordDone(current, work);
            return work.id();
        });
    }

    private static boolean hasNewId(ConsumerGroup before, Queue current) {
        return current.consumerGroup(before.name())
                .filter(now -> now.id() != before.id())
                .isPresent();
    }

    /**
     * Selects the consumer groups to purge by their names in the engine.
     *
     * @param id OCID of a consumer group, or {@link #ALL_CONSUMER_GROUPS}; null for the primary one
     */
    private Predicate<String> consumerGroupNames(OciQueue queue, @Nullable String id) {
        if (ALL_CONSUMER_GROUPS.equals(id)) {
            return _ -> true;
        }
        if (id == null || id.equals(queue.id())) {
            return ConsumerGroup.PRIMARY::equals;
        }
        String chosen = directory
                .findConsumerGroup(queue.account(), id)
                .filter(found -> found.queue().id().equals(queue.id()))
                .map(found -> found.engineConsumerGroup().name())
                .orElseThrow(() -> OciErrors.relatedNotFound("consumer group " + id));
        return chosen::equals;
    }
}
