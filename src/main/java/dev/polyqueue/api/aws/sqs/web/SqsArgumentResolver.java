package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.api.aws.sqs.queue.QueueRequest;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.api.aws.sqs.redrive.SourceQueueRequest;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Gives a controller method its {@link AwsCaller}, and its request record from either protocol. Validates the record if
 * it is marked {@code @Valid}.
 */
@Component
class SqsArgumentResolver implements ApiArgumentResolver {

    private final SqsValidator validator;
    private final SqsQueueFinder queues;

    SqsArgumentResolver(SqsValidator validator, SqsQueueFinder queues) {
        this.validator = validator;
        this.queues = queues;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        ApiController controller = parameter.getContainingClass().getAnnotation(ApiController.class);
        Class<?> type = parameter.getParameterType();
        return controller != null && controller.value() == Api.SQS && (type == AwsCaller.class || type.isRecord());
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest webRequest,
            @Nullable WebDataBinderFactory binders) {
        SqsCall call = (SqsCall) ApiCall.of(webRequest);
        if (parameter.getParameterType() == AwsCaller.class) {
            return call.validCaller();
        }
        Object request = call.bind(parameter.getParameterType());
        if (parameter.hasParameterAnnotation(Valid.class)) {
            validator.firstViolation(request, "").ifPresent(violation -> {
                checkQueue(request, call.validCaller());
                throw violation.error();
            });
        }
        return request;
    }

    /** SQS reports an unknown or forbidden queue before an invalid parameter (contract section 2). */
    private void checkQueue(Object request, AwsCaller caller) {
        if (request instanceof QueueRequest byUrl) {
            queues.find(byUrl, caller);
        } else if (request instanceof SourceQueueRequest byArn && StringUtils.hasLength(byArn.sourceArn())) {
            queues.findByArn(byArn.sourceArn(), SourceQueueRequest.SOURCE_ARN, caller);
        }
    }
}
