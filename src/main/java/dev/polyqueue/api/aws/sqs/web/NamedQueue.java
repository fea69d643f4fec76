package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import org.jspecify.annotations.Nullable;

/** The parameters with which any action names its queue, for what precedes the action: refusals, and the faults of tests. */
record NamedQueue(
        @Nullable String queueName,
        @Nullable String queueUrl,
        @Nullable String sourceArn) implements QueueRequest {}
