package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import org.jspecify.annotations.Nullable;

/**
 * The parameters by which any action can name its queue. Read before the action runs, for access errors and fault
 * injection.
 */
record NamedQueue(
        @Nullable String queueName,
        @Nullable String queueUrl,
        @Nullable String sourceArn) implements QueueRequest {}
