package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import org.jspecify.annotations.Nullable;

record PeekMessagesRequest(@Nullable String queueUrl) implements QueueRequest {}
