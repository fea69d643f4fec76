package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.protocol.QueryName;
import jakarta.validation.constraints.NotEmpty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

record SetQueueAttributesRequest(
        @Nullable String queueUrl,
        @NotEmpty @QueryName("Attribute") Map<String, String> attributes) implements QueueRequest {}
