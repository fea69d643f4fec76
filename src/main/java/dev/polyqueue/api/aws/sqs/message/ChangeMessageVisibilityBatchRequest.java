package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

record ChangeMessageVisibilityBatchRequest(
        @Nullable String queueUrl,

        @NotEmpty(message = "EMPTY_BATCH")
        @Size(max = Limits.MAX_BATCH_ENTRIES, message = "TOO_MANY_ENTRIES")
        @QueryName("ChangeMessageVisibilityBatchRequestEntry")
        List<ChangeMessageVisibilityBatchRequestEntry> entries)
        implements QueueRequest {}
