package dev.polyqueue.api.aws.sqs.queue;

record GetQueueUrlResult(String queueUrl) {}
