package dev.polyqueue.api.mns.management.web;

import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/** Resolves a {@code @Valid} record from the parameters, with the conversions and errors of the 2015 API. */
@Component
class ManagementRequestResolver implements ApiArgumentResolver {

    private final RequestReader requests;

    ManagementRequestResolver(RequestReader requests) {
        this.requests = requests;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getContainingClass().isAnnotationPresent(Actions.class)
                && parameter.hasParameterAnnotation(Valid.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        Class<?> type = parameter.getParameterType();
        return requests.bind(((ManagementCall) ApiCall.of(request)).document(type), type);
    }
}
