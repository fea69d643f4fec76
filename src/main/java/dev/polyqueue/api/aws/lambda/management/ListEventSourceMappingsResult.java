package dev.polyqueue.api.aws.lambda.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param nextMarker null on the last page */
record ListEventSourceMappingsResult(
        @JsonInclude(JsonInclude.Include.ALWAYS) List<EventSourceMappingConfiguration> eventSourceMappings,
        @Nullable String nextMarker) {}
