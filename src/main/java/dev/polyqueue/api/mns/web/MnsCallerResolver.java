package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsCaller;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;

/** Resolves arguments of the type {@link MnsCaller}. */
@Component
class MnsCallerResolver extends MnsArgumentResolver {

    @Override
    boolean supports(MethodParameter parameter) {
        return parameter.getParameterType() == MnsCaller.class;
    }

    @Override
    MnsCaller resolve(MethodParameter parameter, MnsCall call) {
        return call.caller();
    }
}
