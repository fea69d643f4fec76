package dev.polyqueue.api.aws.sqs.redrive;

import jakarta.validation.constraints.NotEmpty;

record CancelMessageMoveTaskRequest(@NotEmpty String taskHandle) {}
