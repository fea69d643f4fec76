package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;

/**
 * The actions on the permissions of topics.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/api/API_AddPermission.html">SNS API Reference</a>
 */
@ApiController(Api.SNS)
class SnsPermissionController {

    private final SnsPermissionService permissions;

    SnsPermissionController(SnsPermissionService permissions) {
        this.permissions = permissions;
    }

    /** Adds a statement to the topic's policy: contract section 2.4. */
    @AwsAction("AddPermission")
    void addPermission(@Valid AddPermissionRequest request, AwsCaller caller) {
        permissions.add(request, caller);
    }

    /** Removes the statement with a label, if there is one: contract section 2.4. */
    @AwsAction("RemovePermission")
    void removePermission(@Valid RemovePermissionRequest request, AwsCaller caller) {
        permissions.remove(request, caller);
    }
}
