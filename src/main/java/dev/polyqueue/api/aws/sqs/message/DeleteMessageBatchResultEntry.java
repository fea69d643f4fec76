package dev.polyqueue.api.aws.sqs.message;

record DeleteMessageBatchResultEntry(String id) {}
