package dev.polyqueue.api.aws.sqs.redrive;

record CancelMessageMoveTaskResult(long approximateNumberOfMessagesMoved) {}
