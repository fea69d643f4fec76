package dev.polyqueue.api.aws.sqs.permission;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import org.jspecify.annotations.Nullable;

/** @param label the {@code Sid} of a statement, which can be any text if the policy was set as a whole */
record RemovePermissionRequest(
        @Nullable String queueUrl, @NotEmpty String label) implements QueueRequest {}
