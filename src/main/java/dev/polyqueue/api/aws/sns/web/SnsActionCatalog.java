package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.api.aws.sns.SnsErrorShape;
import dev.polyqueue.engine.queue.Api;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The actions and errors of SNS, and the action of STS, for the test tools. */
@Component
class SnsActionCatalog implements ActionCatalog {

    private static final Map<String, String> BATCH_ACTIONS = Map.of("Publish", "PublishBatch");

    private static final Map<String, ErrorShape> ERRORS = Stream.<ErrorShape>concat(
                    Stream.of(SnsErrorShape.values()), Stream.of(AwsErrorShape.values()))
            .collect(Collectors.toUnmodifiableMap(ErrorShape::code, shape -> shape));

    private final AwsActionHandlerMapping mapping;

    SnsActionCatalog(AwsActionHandlerMapping snsHandlerMapping) {
        this.mapping = snsHandlerMapping;
    }

    @Override
    public Api api() {
        return Api.SNS;
    }

    @Override
    public Set<String> actions() {
        return mapping.awsActions();
    }

    @Override
    public Map<String, String> batchActions() {
        return BATCH_ACTIONS;
    }

    @Override
    public String permanentError() {
        return SnsErrorShape.INVALID_PARAMETER.code();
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
        return false;
    }

    @Override
    public boolean namesTopic(String action) {
        return !action.equals("ListTopics") && !action.equals("ListSubscriptions");
    }
}
