package dev.polyqueue.api.aws.sns.topic;

import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code aWSAccountId} is spelled as SNS reports it when the parameter is missing. */
record AddPermissionRequest(
        @Nullable String topicArn,
        @NotNull String label,
        @NotNull List<String> aWSAccountId,
        @NotNull List<String> actionName) {}
