package dev.polyqueue.api.aws.sqs.redrive;

import static dev.polyqueue.api.aws.sqs.redrive.SourceQueueRequest.SOURCE_ARN;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.SqsAccessControl;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.security.AuditLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Starts, cancels and lists move tasks by the rules of SQS. The engine runs them. */
@Service
class SqsMoveTaskService {

    private static final String DESTINATION_ARN = "DestinationArn";

    private final QueueService queues;
    private final MessageService messages;
    private final MoveTaskService tasks;
    private final SqsQueueFinder finder;
    private final SqsAccessControl access;

    SqsMoveTaskService(
            QueueService queues,
            MessageService messages,
            MoveTaskService tasks,
            SqsQueueFinder finder,
            SqsAccessControl access) {
        this.queues = queues;
        this.messages = messages;
        this.tasks = tasks;
        this.finder = finder;
        this.access = access;
    }

    StartMessageMoveTaskResult start(StartMessageMoveTaskRequest request, AwsCaller caller) {
        Queue source = finder.findByArn(request.sourceArn(), SOURCE_ARN, caller);
        if (queuesThatDeadLetterTo(source, 1).isEmpty()) {
            throw SqsError.NOT_A_DEAD_LETTER_QUEUE.exception();
        }
        Queue destination = destination(request.destinationArn(), source, caller);
        if (destination != null) {
            access.checkSend(caller, destination.key());
        } else if (caller.signer() != null) {
            originsOf(source).forEach(origin -> access.checkSend(caller, origin));
        }
        long toMove = messages.counts(source, source.primary()).visible();
        Signer signer = caller.signer();
        String who = AuditLog.caller(signer == null ? null : signer.key().name(), caller.address());
        String origin = AuditLog.origin(who, source.key(), source.key().name(), Map.of());
        MoveTask task = tasks.start(source, destination, request.maxNumberOfMessagesPerSecond(), toMove, origin)
                .orElseThrow(SqsError.MOVE_TASK_RUNNING::exception);
        return new StartMessageMoveTaskResult(TaskHandle.of(task).text());
    }

    private @Nullable Queue destination(@Nullable String arn, Queue source, AwsCaller caller) {
        if (arn == null || arn.isEmpty()) {
            return null;
        }
        Queue destination = finder.findByArn(arn, DESTINATION_ARN, caller);
        if (!destination.key().account().equals(source.key().account())) {
            throw SqsError.RESOURCE_MISSING.exception(DESTINATION_ARN);
        }
        if (destination.id() == source.id()) {
            throw SqsError.MOVE_TO_ITSELF.exception();
        }
        if (destination.kind() != source.kind()) {
            throw SqsError.MOVE_TO_OTHER_KIND.exception();
        }
        return destination;
    }

    /**
     * The queues that a task without a destination can move messages to: the current source queues, and the origins of
     * the messages already there, which may have another dead-letter queue by now.
     */
    private List<QueueKey> originsOf(Queue deadLetterQueue) {
        Set<String> names = new LinkedHashSet<>(queuesThatDeadLetterTo(deadLetterQueue, Integer.MAX_VALUE));
        names.addAll(tasks.origins(deadLetterQueue));
        return names.stream().map(deadLetterQueue.key()::sibling).toList();
    }

    private List<String> queuesThatDeadLetterTo(Queue deadLetterQueue, int limit) {
        QueueKey key = deadLetterQueue.key();
        return queues.listSourceNames(
                new QueueListing(key.provider(), key.account(), key.region(), "", null, limit), key.name());
    }

    CancelMessageMoveTaskResult cancel(CancelMessageMoveTaskRequest request, AwsCaller caller) {
        TaskHandle handle = TaskHandle.parse(request.taskHandle());
        finder.findByArn(handle.sourceArn(), SOURCE_ARN, caller);
        if (tasks.find(handle.taskId())
                .filter(task -> TaskHandle.of(task).equals(handle))
                .isEmpty()) {
            throw SqsError.MOVE_TASK_MISSING.exception();
        }
        MoveTask cancelled = tasks.cancel(handle.taskId()).orElseThrow(SqsError.MOVE_TASK_NOT_ACTIVE::exception);
        return new CancelMessageMoveTaskResult(cancelled.moved());
    }

    ListMessageMoveTasksResult list(ListMessageMoveTasksRequest request, AwsCaller caller) {
        Queue source = finder.findByArn(request.sourceArn(), SOURCE_ARN, caller);
        List<MoveTask> latest = tasks.latest(source, Objects.requireNonNullElse(request.maxResults(), 1));
        return new ListMessageMoveTasksResult(
                latest.stream().map(ListMessageMoveTasksResultEntry::of).toList());
    }
}
