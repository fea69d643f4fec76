package dev.polyqueue.api.aws.sqs.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.validation.constraints.NotEmpty;
import org.jspecify.annotations.Nullable;

/** @param queueOwnerAwsAccountId by default, the caller's account */
record GetQueueUrlRequest(
        @NotEmpty String queueName,
        @JsonProperty("QueueOwnerAWSAccountId") @Nullable String queueOwnerAwsAccountId) {}
