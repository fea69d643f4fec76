package dev.polyqueue.api.aws.sqs.queue;

import org.jspecify.annotations.Nullable;

record DeleteQueueRequest(@Nullable String queueUrl) implements QueueRequest {}
