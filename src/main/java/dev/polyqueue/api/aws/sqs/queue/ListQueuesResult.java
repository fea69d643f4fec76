package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param nextToken only if the request has {@code MaxResults} and there are more queues */
record ListQueuesResult(
        @QueryName(value = "QueueUrl", json = "queueUrls") List<String> queueUrls,
        @Nullable String nextToken) {}
