package dev.polyqueue.api.aws.sqs.permission;

import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

record RemovePermissionRequest(
        @Nullable String queueUrl,

        @NotEmpty @Pattern(regexp = QueueNames.NAME, message = "LABEL")
        String label) implements QueueRequest {}
