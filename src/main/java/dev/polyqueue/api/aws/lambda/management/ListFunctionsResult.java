package dev.polyqueue.api.aws.lambda.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param nextMarker null on the last page */
record ListFunctionsResult(
        @JsonInclude(JsonInclude.Include.ALWAYS) List<FunctionConfiguration> functions,
        @Nullable String nextMarker) {}
