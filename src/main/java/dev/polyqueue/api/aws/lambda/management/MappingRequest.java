package dev.polyqueue.api.aws.lambda.management;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.FilterCriteria;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.MetricsConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ProvisionedPollerConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ScalingConfig;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;

/** The body of CreateEventSourceMapping, and of UpdateEventSourceMapping, which ignores the source and the tags. */
record MappingRequest(
        @Nullable String functionName,
        @Nullable String eventSourceArn,
        Map<String, String> tags,
        @Nullable Boolean enabled,
        @Nullable Integer batchSize,
        @Nullable Integer maximumBatchingWindowInSeconds,
        @JsonSetter(nulls = Nulls.SET) @Nullable List<String> functionResponseTypes,
        @Nullable FilterCriteria filterCriteria,
        @Nullable ScalingConfig scalingConfig,
        @JsonProperty("KMSKeyArn") @Nullable String kmsKeyArn,
        @Nullable MetricsConfig metricsConfig,
        @Nullable Pollers provisionedPollerConfig,
        @JsonAnySetter Map<String, JsonNode> others) {

    /** @param pollerGroupName only for Kafka */
    record Pollers(
            @Nullable Integer minimumPollers,
            @Nullable Integer maximumPollers,
            @Nullable String pollerGroupName) {

        ProvisionedPollerConfig forSqs() {
            if (StringUtils.hasLength(pollerGroupName)) {
                throw LambdaError.NOT_FOR_SQS.exception("PollerGroupName");
            }
            return new ProvisionedPollerConfig(minimumPollers, maximumPollers);
        }
    }

    /** The members for streams, Kafka, Amazon MQ and DocumentDB. */
    private static final List<String> NOT_FOR_SQS = List.of(
            "AmazonManagedKafkaEventSourceConfig",
            "BisectBatchOnFunctionError",
            "DestinationConfig",
            "DocumentDBEventSourceConfig",
            "LoggingConfig",
            "MaximumRecordAgeInSeconds",
            "MaximumRetryAttempts",
            "ParallelizationFactor",
            "Queues",
            "SelfManagedEventSource",
            "SelfManagedKafkaEventSourceConfig",
            "SourceAccessConfigurations",
            "StartingPosition",
            "StartingPositionTimestamp",
            "Topics",
            "TumblingWindowInSeconds");

    /** Those that scripts for other emulators often send for a queue. */
    private static final List<String> COMMON_MISTAKES = List.of("MaximumRetryAttempts", "StartingPosition");

    /**
     * @param tolerates decides whether to ignore one of the common mistakes, given the member's name
     * @throws AwsException if a member for another kind of source has a value
     */
    MappingMembers members(Predicate<String> tolerates) {
        for (String name : NOT_FOR_SQS) {
            JsonNode value = others.get(name);
            boolean given = value != null && !value.isNull() && !(value.isContainer() && value.isEmpty());
            if (given && !(COMMON_MISTAKES.contains(name) && tolerates.test(name))) {
                throw LambdaError.NOT_FOR_SQS.exception(name);
            }
        }
        return new MappingMembers(
                enabled,
                batchSize,
                maximumBatchingWindowInSeconds,
                functionResponseTypes,
                filterCriteria,
                scalingConfig,
                kmsKeyArn,
                metricsConfig,
                provisionedPollerConfig == null ? null : provisionedPollerConfig.forSqs());
    }
}
