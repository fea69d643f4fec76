package dev.polyqueue.api.aws.sqs.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.protocol.QueryName;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Map;

/** The rule for the name depends on the attribute {@code FifoQueue}: see {@link QueueNames}. */
record CreateQueueRequest(
        @NotNull(message = "QUEUE_NAME_MISSING") @Size(min = 1, message = "QUEUE_NAME_EMPTY")
        String queueName,

        @QueryName("Attribute") Map<String, String> attributes,

        @JsonProperty("tags") @QueryName(value = "Tag", key = "Key")
        Map<String, String> tags) {}
