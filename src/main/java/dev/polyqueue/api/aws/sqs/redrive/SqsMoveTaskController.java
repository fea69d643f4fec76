package dev.polyqueue.api.aws.sqs.redrive;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;

/**
 * The actions on the tasks that move messages out of dead-letter queues.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_StartMessageMoveTask.html">
 *     SQS API Reference</a>
 */
@ApiController(Api.SQS)
class SqsMoveTaskController {

    private final SqsMoveTaskService tasks;

    SqsMoveTaskController(SqsMoveTaskService tasks) {
        this.tasks = tasks;
    }

    /** Starts to move messages to one queue, or each back to its origin: contract sections 2.18, 5.8. */
    @AwsAction("StartMessageMoveTask")
    Callable<StartMessageMoveTaskResult> startMessageMoveTask(
            @Valid StartMessageMoveTaskRequest request, AwsCaller caller) {
        return () -> tasks.start(request, caller);
    }

    /** Stops a task; messages that it has moved stay moved: contract section 2.19. */
    @AwsAction("CancelMessageMoveTask")
    CancelMessageMoveTaskResult cancelMessageMoveTask(@Valid CancelMessageMoveTaskRequest request, AwsCaller caller) {
        return tasks.cancel(request, caller);
    }

    /** Lists the tasks of a queue, the newest first: contract section 2.19. */
    @AwsAction("ListMessageMoveTasks")
    ListMessageMoveTasksResult listMessageMoveTasks(@Valid ListMessageMoveTasksRequest request, AwsCaller caller) {
        return tasks.list(request, caller);
    }
}
