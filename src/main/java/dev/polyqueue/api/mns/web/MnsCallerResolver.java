package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/** Resolves arguments of the type {@link MnsCaller}, in all MNS APIs. */
@Component
class MnsCallerResolver implements ApiArgumentResolver {

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == MnsCaller.class;
    }

    @Override
    public MnsCaller resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        return ((AlibabaCall) ApiCall.of(request)).caller();
    }
}
