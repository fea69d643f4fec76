package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import org.jspecify.annotations.Nullable;

record DeleteMessageRequest(
        @Nullable String queueUrl, @NotEmpty String receiptHandle) implements QueueRequest {}
