package dev.polyqueue.api.aws.sqs.permission;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;

/**
 * The actions on the permissions of queues.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_AddPermission.html">
 *     SQS API Reference</a>
 */
@ApiController(Api.SQS)
class SqsPermissionController {

    private final SqsPermissionService permissions;

    SqsPermissionController(SqsPermissionService permissions) {
        this.permissions = permissions;
    }

    /** Adds a statement to the queue's policy: contract section 2.9. */
    @AwsAction("AddPermission")
    void addPermission(@Valid AddPermissionRequest request, AwsCaller caller) {
        permissions.add(request, caller);
    }

    /** Removes the statement with a label: contract section 2.10. */
    @AwsAction("RemovePermission")
    void removePermission(@Valid RemovePermissionRequest request, AwsCaller caller) {
        permissions.remove(request, caller);
    }
}
