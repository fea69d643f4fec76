package dev.polyqueue.api.aws.sqs.message;

record ChangeMessageVisibilityBatchResultEntry(String id) {}
