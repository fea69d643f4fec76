package dev.polyqueue.api.aws.lambda.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.lambda.MappingArn;
import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.FilterCriteria;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.MetricsConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ProvisionedPollerConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ScalingConfig;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.function.EventSourceMapping;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in a result.
 *
 * @param lastModified epoch seconds
 */
record EventSourceMappingConfiguration(
        @JsonProperty("UUID") String uuid,
        String eventSourceMappingArn,
        String eventSourceArn,
        String functionArn,
        BigDecimal lastModified,
        String state,
        String stateTransitionReason,
        @Nullable Integer batchSize,
        @Nullable Integer maximumBatchingWindowInSeconds,
        @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable List<String> functionResponseTypes,
        @Nullable FilterCriteria filterCriteria,
        @Nullable ScalingConfig scalingConfig,
        @JsonProperty("KMSKeyArn") @Nullable String kmsKeyArn,
        @Nullable MetricsConfig metricsConfig,
        @Nullable ProvisionedPollerConfig provisionedPollerConfig) {

    private static final int MILLISECOND_DIGITS = 3;

    static EventSourceMappingConfiguration of(EventSourceMapping mapping) {
        return of(mapping, mapping.definition().enabled() ? "Enabled" : "Disabled");
    }

    static EventSourceMappingConfiguration of(EventSourceMapping mapping, String state) {
        MappingMembers members = MappingDefinitions.members(mapping.definition());
        return new EventSourceMappingConfiguration(
                mapping.id().toString(),
                MappingArn.of(mapping).toString(),
                QueueArn.of(mapping.queue()).toString(),
                MappingDefinitions.functionArn(mapping).toString(),
                BigDecimal.valueOf(mapping.modifiedAt(), MILLISECOND_DIGITS),
                state,
                "USER_INITIATED",
                members.batchSize(),
                members.maximumBatchingWindowInSeconds(),
                members.functionResponseTypes(),
                members.filterCriteria(),
                members.scalingConfig(),
                members.kmsKeyArn(),
                members.metricsConfig(),
                members.provisionedPollerConfig());
    }
}
