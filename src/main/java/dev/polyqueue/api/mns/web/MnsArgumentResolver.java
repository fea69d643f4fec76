package dev.polyqueue.api.mns.web;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/** The base class of the argument resolvers for MNS controllers. */
abstract class MnsArgumentResolver implements ApiArgumentResolver {

    @Override
    public final boolean supportsParameter(MethodParameter parameter) {
        ApiController controller = parameter.getContainingClass().getAnnotation(ApiController.class);
        return controller != null && controller.value() == Api.MNS && supports(parameter);
    }

    @Override
    public final @Nullable Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        return resolve(parameter, (MnsCall) ApiCall.of(request));
    }

    abstract boolean supports(MethodParameter parameter);

    /** @throws MnsException if the request has no valid value for the parameter */
    abstract @Nullable Object resolve(MethodParameter parameter, MnsCall call);
}
