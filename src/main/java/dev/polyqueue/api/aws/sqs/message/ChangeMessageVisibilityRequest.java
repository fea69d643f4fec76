package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/** @param visibilityTimeout seconds from now */
record ChangeMessageVisibilityRequest(
        @Nullable String queueUrl,
        @NotEmpty String receiptHandle,

        @NotNull @Range(min = 0, max = SqsVisibilityService.MAX_SECONDS, message = "VISIBILITY_TIMEOUT")
        Integer visibilityTimeout)
        implements QueueRequest {}
