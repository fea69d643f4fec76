package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.RequestValidators;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiArgumentResolver;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Path;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import java.util.Comparator;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Gives a controller method its {@link AwsCaller} and its request record. Validates the record if it is marked
 * {@code @Valid}. The only constraint that SNS has a general error for is {@code @NotNull} (contract section 1.4).
 */
@Component
class SnsArgumentResolver implements ApiArgumentResolver {

    private final Validator validator;

    SnsArgumentResolver(ValidatorFactory factory) {
        this.validator = RequestValidators.of(factory);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        ApiController controller = parameter.getContainingClass().getAnnotation(ApiController.class);
        Class<?> type = parameter.getParameterType();
        return controller != null && controller.value() == Api.SNS && (type == AwsCaller.class || type.isRecord());
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest webRequest,
            @Nullable WebDataBinderFactory binders) {
        SnsCall call = (SnsCall) ApiCall.of(webRequest);
        if (parameter.getParameterType() == AwsCaller.class) {
            return call.validCaller();
        }
        Object request = call.bind(parameter.getParameterType());
        if (parameter.hasParameterAnnotation(Valid.class)) {
            validator.validate(request).stream()
                    .map(violation -> memberAt(violation.getPropertyPath()))
                    .min(Comparator.naturalOrder())
                    .ifPresent(member -> {
                        throw SnsError.MISSING_MEMBER.exception(member);
                    });
        }
        return request;
    }

    /** The path of a member as SNS reports it, such as {@code publishBatchRequestEntries.1.member.message}. */
    private static String memberAt(Path path) {
        StringJoiner member = new StringJoiner(".");
        for (Path.Node node : path) {
            if (node.isInIterable()) {
                member.add(String.valueOf(node.getIndex() != null ? node.getIndex() + 1 : node.getKey()))
                        .add("member");
            }
            member.add(node.getName());
        }
        return member.toString();
    }
}
