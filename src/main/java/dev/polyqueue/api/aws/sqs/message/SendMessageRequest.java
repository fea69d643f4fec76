package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/** {@link MessageDraft} has the rules that depend on the queue. */
public record SendMessageRequest(
        @Nullable String queueUrl,
        @NotEmpty String messageBody,

        @Range(min = 0, max = 900, message = "DELAY_SECONDS") @Nullable
        Integer delaySeconds,

        @Pattern(regexp = Limits.ID, message = "IDENTIFIER") @Nullable
        String messageGroupId,

        @Pattern(regexp = Limits.ID, message = "IDENTIFIER") @Nullable
        String messageDeduplicationId,

        @Size(max = 10, message = "TOO_MANY_ATTRIBUTES") @QueryName("MessageAttribute")
        Map<String, MessageAttributeValue> messageAttributes,

        @QueryName("MessageSystemAttribute") Map<String, MessageAttributeValue> messageSystemAttributes)
        implements QueueRequest, MessageParameters {}
