package dev.polyqueue.api.aws.sqs.redrive;

import jakarta.validation.constraints.NotEmpty;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * @param destinationArn null or empty to return each message to the queue that it came from
 * @param maxNumberOfMessagesPerSecond null to let the service decide
 */
record StartMessageMoveTaskRequest(
        @NotEmpty String sourceArn,
        @Nullable String destinationArn,

        @Range(min = 1, max = 500, message = "OUT_OF_RANGE") @Nullable
        Integer maxNumberOfMessagesPerSecond)
        implements SourceQueueRequest {}
