package dev.polyqueue.api.aws.sqs.redrive;

import dev.polyqueue.api.aws.sqs.SqsErrorShape;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import org.jspecify.annotations.Nullable;

/**
 * @param taskHandle only while the task is running
 * @param failureReason only if it has failed
 * @param startedTimestamp epoch milliseconds
 */
record ListMessageMoveTasksResultEntry(
        @Nullable String taskHandle,
        String status,
        String sourceArn,
        @Nullable String destinationArn,
        @Nullable Integer maxNumberOfMessagesPerSecond,
        long approximateNumberOfMessagesMoved,
        long approximateNumberOfMessagesToMove,
        @Nullable String failureReason,
        long startedTimestamp) {

    static ListMessageMoveTasksResultEntry of(MoveTask task) {
        return new ListMessageMoveTasksResultEntry(
                task.status() == Status.RUNNING ? TaskHandle.of(task).text() : null,
                task.status().name(),
                QueueArn.of(task.source()).toString(),
                task.destination() == null
                        ? null
                        : QueueArn.of(task.source().sibling(task.destination())).toString(),
                task.perSecond(),
                task.moved(),
                task.toMove(),
                task.status() == Status.FAILED && task.failure() != null ? reason(task.failure()) : null,
                task.startedAt());
    }

    private static String reason(Failure failure) {
        return switch (failure) {
            case DESTINATION_MISSING, SOURCE_MISSING -> SqsErrorShape.QUEUE_DOES_NOT_EXIST.code();
            case ORIGIN_UNKNOWN -> "CouldNotDetermineMessageSource";
            case TOO_LARGE -> "MessageTooLargeForServerMemory"; // SQS has no such reason
        };
    }
}
