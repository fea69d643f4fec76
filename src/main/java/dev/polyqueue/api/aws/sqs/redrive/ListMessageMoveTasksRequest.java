package dev.polyqueue.api.aws.sqs.redrive;

import jakarta.validation.constraints.NotEmpty;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/** @param maxResults by default 1 */
record ListMessageMoveTasksRequest(
        @NotEmpty String sourceArn,

        @Range(min = 1, max = 10, message = "OUT_OF_RANGE") @Nullable
        Integer maxResults) implements SourceQueueRequest {}
