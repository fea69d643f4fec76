package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.batch.BatchRequestEntry;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

record SendMessageBatchRequestEntry(
        @NotNull @Pattern(regexp = QueueNames.NAME, message = "BATCH_ENTRY_ID")
        String id,

        @NotEmpty String messageBody,

        @Range(min = 0, max = 900, message = "DELAY_SECONDS") @Nullable
        Integer delaySeconds,

        @Pattern(regexp = Limits.ID, message = "ENTRY_IDENTIFIER") @Nullable
        String messageGroupId,

        @Pattern(regexp = Limits.ID, message = "ENTRY_IDENTIFIER") @Nullable
        String messageDeduplicationId,

        @Size(max = 10, message = "TOO_MANY_ATTRIBUTES") @QueryName("MessageAttribute")
        Map<String, MessageAttributeValue> messageAttributes,

        @QueryName("MessageSystemAttribute") Map<String, MessageAttributeValue> messageSystemAttributes)
        implements BatchRequestEntry, MessageParameters {}
