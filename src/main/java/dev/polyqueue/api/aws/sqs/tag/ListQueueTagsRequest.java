package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import org.jspecify.annotations.Nullable;

record ListQueueTagsRequest(@Nullable String queueUrl) implements QueueRequest {}
