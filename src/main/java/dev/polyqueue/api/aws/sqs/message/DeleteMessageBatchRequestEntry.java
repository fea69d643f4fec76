package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.batch.BatchRequestEntry;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

record DeleteMessageBatchRequestEntry(
        @NotNull @Pattern(regexp = QueueNames.NAME, message = "BATCH_ENTRY_ID")
        String id,

        @NotEmpty String receiptHandle)
        implements BatchRequestEntry {}
