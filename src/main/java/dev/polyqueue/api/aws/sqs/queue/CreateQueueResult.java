package dev.polyqueue.api.aws.sqs.queue;

record CreateQueueResult(String queueUrl) {}
