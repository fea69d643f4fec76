package dev.polyqueue.api.aws.lambda.mapping;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members that say how a mapping works, as in Lambda's requests and answers (contract section 6). In a request,
 * null leaves a member as it is, and an empty list or structure removes it.
 */
public record MappingMembers(
        @Nullable Boolean enabled,
        @Nullable Integer batchSize,
        @Nullable Integer maximumBatchingWindowInSeconds,
        @JsonSetter(nulls = Nulls.SET) @Nullable List<String> functionResponseTypes,
        @Nullable FilterCriteria filterCriteria,
        @Nullable ScalingConfig scalingConfig,
        @JsonProperty("KMSKeyArn") @Nullable String kmsKeyArn,
        @Nullable MetricsConfig metricsConfig,
        @Nullable ProvisionedPollerConfig provisionedPollerConfig) {

    /** A message must match one of the filters, if there are any. */
    public record FilterCriteria(List<Filter> filters) {}

    /** @param pattern JSON in the syntax of EventBridge */
    public record Filter(@Nullable String pattern) {}

    /** Limits the invocations of one mapping. */
    public record ScalingConfig(@Nullable Integer maximumConcurrency) {}

    /** Only stored. */
    public record MetricsConfig(List<String> metrics) {}

    /** Either number turns on provisioned mode, which allows a window and large batches for a FIFO queue. */
    public record ProvisionedPollerConfig(
            @Nullable Integer minimumPollers, @Nullable Integer maximumPollers) {}
}
