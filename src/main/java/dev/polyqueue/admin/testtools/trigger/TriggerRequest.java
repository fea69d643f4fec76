package dev.polyqueue.admin.testtools.trigger;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A handler and its event source mapping. The capitalized fields have the same meanings, ranges and defaults as in
 * Lambda's CreateEventSourceMapping.
 *
 * @param endpoint the URL that events are posted to. Its path must end in {@code /invocations}
 * @param concurrency how many concurrent invocations the endpoint accepts; 5 by default
 */
public record TriggerRequest(
        @NotNull(message = "is required, as in \\{\"endpoint\": \"http://127.0.0.1:8080/invocations\"\\}")
        @Size(max = MAX_ENDPOINT_LENGTH, message = "must not be longer than {max} characters")
        String endpoint,

        @Nullable Integer concurrency,
        @JsonProperty("BatchSize") @Nullable Integer batchSize,

        @JsonProperty("MaximumBatchingWindowInSeconds") @Nullable
        Integer windowSeconds,

        @JsonProperty("FunctionResponseTypes") @Nullable List<@NotNull String> responseTypes,
        @JsonProperty("FilterCriteria") @Valid @Nullable FilterCriteria filterCriteria,
        @JsonProperty("ScalingConfig") @Nullable ScalingConfig scalingConfig) {

    private static final int MAX_ENDPOINT_LENGTH = 2_048;

    /** A message that matches none of the filters is deleted without an invocation. */
    record FilterCriteria(@JsonProperty("Filters") @Nullable List<@NotNull Filter> filters) {

        MappingMembers.FilterCriteria toMember() {
            return new MappingMembers.FilterCriteria(
                    filters == null
                            ? List.of()
                            : filters.stream().map(Filter::toMember).toList());
        }
    }

    /** @param pattern in the syntax of EventBridge, as an object or as its JSON text */
    record Filter(
            @JsonProperty("Pattern")
            @Schema(
                    implementation = Object.class,
                    types = {"string", "object"})
            @Nullable
            JsonNode pattern) {

        MappingMembers.Filter toMember() {
            if (pattern == null || pattern.isNull()) {
                return new MappingMembers.Filter(null);
            }
            return new MappingMembers.Filter(pattern.isString() ? pattern.stringValue() : pattern.toString());
        }
    }

    /** Limits the mapping's concurrent invocations. */
    record ScalingConfig(
            @JsonProperty("MaximumConcurrency") @Nullable Integer maximumConcurrency) {}

    boolean hasMembers() {
        return Stream.of(batchSize, windowSeconds, responseTypes, filterCriteria, scalingConfig)
                .anyMatch(Objects::nonNull);
    }

    MappingMembers members() {
        return new MappingMembers(
                null,
                batchSize,
                windowSeconds,
                responseTypes,
                filterCriteria == null ? null : filterCriteria.toMember(),
                scalingConfig == null ? null : new MappingMembers.ScalingConfig(scalingConfig.maximumConcurrency()),
                null,
                null,
                null);
    }
}
