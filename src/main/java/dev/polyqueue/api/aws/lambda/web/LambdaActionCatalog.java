package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.aws.action.LambdaActions;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.api.aws.lambda.LambdaErrorShape;
import dev.polyqueue.engine.queue.Api;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The actions and errors of Lambda, for the test tools. */
@Component
class LambdaActionCatalog implements ActionCatalog {

    private static final Map<String, ErrorShape> ERRORS = Stream.<ErrorShape>concat(
                    Stream.of(LambdaErrorShape.values()), Stream.of(AwsErrorShape.values()))
            .map(RestErrorShape::of)
            .distinct()
            .collect(Collectors.toUnmodifiableMap(ErrorShape::code, shape -> shape));

    @Override
    public Api api() {
        return Api.LAMBDA;
    }

    @Override
    public Set<String> actions() {
        return LambdaActions.SUPPORTED;
    }

    @Override
    public Map<String, String> batchActions() {
        return Map.of();
    }

    @Override
    public String permanentError() {
        return LambdaErrorShape.INVALID_PARAMETER_VALUE.code();
    }

    @Override
    public Set<String> errors() {
        return ERRORS.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new AwsException(Objects.requireNonNull(ERRORS.get(code)), "This error was requested by a test.");
    }

    @Override
    public boolean namesQueue(String action) {
        return action.equals("CreateEventSourceMapping") || action.equals("ListEventSourceMappings");
    }
}
