package dev.polyqueue.api.aws.sqs.redrive;

record StartMessageMoveTaskResult(String taskHandle) {}
