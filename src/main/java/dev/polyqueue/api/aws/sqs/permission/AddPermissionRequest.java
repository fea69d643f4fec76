package dev.polyqueue.api.aws.sqs.permission;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.protocol.QueryName;
import dev.polyqueue.api.aws.sqs.policy.Policy;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

record AddPermissionRequest(
        @Nullable String queueUrl,

        @NotEmpty @Pattern(regexp = QueueNames.NAME, message = "LABEL")
        String label,

        @NotEmpty @Size(max = Policy.MAX_ACTIONS, message = "OVER_LIMIT") @QueryName("ActionName")
        List<String> actions,

        @NotEmpty(message = "PRINCIPALS") @JsonProperty("AWSAccountIds") @QueryName("AWSAccountId")
        List<String> accountIds)
        implements QueueRequest {}
