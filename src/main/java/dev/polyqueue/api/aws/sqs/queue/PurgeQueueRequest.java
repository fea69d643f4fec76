package dev.polyqueue.api.aws.sqs.queue;

import org.jspecify.annotations.Nullable;

record PurgeQueueRequest(@Nullable String queueUrl) implements QueueRequest {}
