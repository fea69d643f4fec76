package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.List;
import org.jspecify.annotations.Nullable;

record GetQueueAttributesRequest(
        @Nullable String queueUrl,
        @QueryName("AttributeName") List<String> attributeNames) implements QueueRequest {}
