package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

record TagQueueRequest(
        @Nullable String queueUrl,
        @NotEmpty @QueryName(value = "Tag", key = "Key") Map<String, String> tags) implements QueueRequest {}
