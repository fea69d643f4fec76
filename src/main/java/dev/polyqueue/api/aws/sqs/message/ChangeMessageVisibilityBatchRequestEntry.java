package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.batch.BatchRequestEntry;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.hibernate.validator.constraints.Range;

/** @param visibilityTimeout seconds from now */
record ChangeMessageVisibilityBatchRequestEntry(
        @NotNull @Pattern(regexp = QueueNames.NAME, message = "BATCH_ENTRY_ID")
        String id,

        @NotEmpty String receiptHandle,

        @NotNull @Range(min = 0, max = SqsVisibilityService.MAX_SECONDS, message = "ENTRY_VISIBILITY_TIMEOUT")
        Integer visibilityTimeout)
        implements BatchRequestEntry {}
