package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlReader;
import jakarta.validation.Valid;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestBody;

/**
 * Resolves a {@code @Valid @RequestBody} to a record. Unlike a message converter, it ignores the content type, as MNS
 * does.
 */
@Component
class MnsRequestBodyResolver extends MnsArgumentResolver {

    private final RequestReader requests;

    MnsRequestBodyResolver(RequestReader requests) {
        this.requests = requests;
    }

    @Override
    boolean supports(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(RequestBody.class) && parameter.hasParameterAnnotation(Valid.class);
    }

    @Override
    @Nullable
    Object resolve(MethodParameter parameter, MnsCall call) {
        byte[] body = call.request().body();
        boolean isAbsent = body.length == 0
                && !Objects.requireNonNull(parameter.getParameterAnnotation(RequestBody.class))
                        .required();
        if (isAbsent) {
            return null;
        }
        Class<?> type = parameter.getParameterType();
        return call.isJson()
                ? requests.validate(JsonBinder.bind(body, type))
                : requests.read(XmlReader.read(body), type);
    }
}
