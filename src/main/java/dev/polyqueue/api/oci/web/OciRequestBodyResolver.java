package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.api.oci.validation.Violations;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Reads and validates the {@code @RequestBody} of OCI's controllers. Unlike Spring's resolver, it does no content
 * negotiation: a body is JSON whatever its content type, and is already in memory.
 */
@Component
class OciRequestBodyResolver implements ApiArgumentResolver {

    private final Validator validator;

    OciRequestBodyResolver(Validator validator) {
        this.validator = validator;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        ApiController controller = parameter.getContainingClass().getAnnotation(ApiController.class);
        return controller != null
                && controller.value() == Api.OCI
                && parameter.hasParameterAnnotation(RequestBody.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        Object details = OciJson.read(ApiCall.of(request).request().body(), parameter.getParameterType());
        if (parameter.hasParameterAnnotation(Valid.class)) {
            Violations.throwIfAny(validator.validate(details));
        }
        return details;
    }
}
