package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

record UntagQueueRequest(
        @Nullable String queueUrl,

        @NotEmpty(message = "NO_TAG_KEYS") @QueryName("TagKey")
        List<String> tagKeys) implements QueueRequest {}
