package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Gives a controller method its {@link AwsCaller}, its {@code @RequestBody}, and a {@code @RequestParam} that is a
 * list, whose values Spring would split at commas.
 */
@Component
class LambdaArgumentResolver implements ApiArgumentResolver {

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        ApiController controller = parameter.getContainingClass().getAnnotation(ApiController.class);
        return controller != null
                && controller.value() == Api.LAMBDA
                && (parameter.getParameterType() == AwsCaller.class
                        || parameter.hasParameterAnnotation(RequestBody.class)
                        || parameter.hasParameterAnnotation(RequestParam.class)
                                && parameter.getParameterType() == List.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest webRequest,
            @Nullable WebDataBinderFactory binders) {
        LambdaCall call = (LambdaCall) ApiCall.of(webRequest);
        Class<?> type = parameter.getParameterType();
        if (type == AwsCaller.class) {
            return call.validCaller();
        }
        return type == List.class
                ? call.parameterValues(Objects.requireNonNull(parameter.getParameterName()))
                : call.bind(type);
    }
}
