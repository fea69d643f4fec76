package dev.polyqueue.platform.dispatch;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

/**
 * Calls the {@code @RestControllerAdvice} of an API, also for failures that occur before a controller method is chosen.
 *
 * <p>Handlers may run after the servlet request has left Spring MVC, so Spring's argument resolvers are not available.
 * They can take only the exception and the {@link ApiCall}, which is checked at startup.
 */
final class ApiAdvice {

    private final ControllerAdviceBean bean;
    private final ExceptionHandlerMethodResolver methods;

    private ApiAdvice(ControllerAdviceBean bean, ExceptionHandlerMethodResolver methods) {
        this.bean = bean;
        this.methods = methods;
    }

    /** @throws IllegalStateException if no advice handles all failures of the controller, or a handler is invalid */
    static ApiAdvice of(Class<?> controller, List<ControllerAdviceBean> candidates) {
        for (ControllerAdviceBean bean : candidates) {
            if (bean.isApplicableToBeanType(controller)) {
                Class<?> type = Objects.requireNonNull(bean.getBeanType());
                ExceptionHandlerMethodResolver methods = new ExceptionHandlerMethodResolver(type);
                if (methods.resolveMethodByExceptionType(Throwable.class) != null) {
                    ReflectionUtils.doWithMethods(type, ApiAdvice::checkParameters);
                    return new ApiAdvice(bean, methods);
                }
            }
        }
        throw new IllegalStateException("No advice handles every Throwable of " + controller);
    }

    private static void checkParameters(Method method) {
        ExceptionHandler handler = AnnotatedElementUtils.findMergedAnnotation(method, ExceptionHandler.class);
        if (handler == null) {
            return;
        }
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        List<Class<?>> handled = handler.exception().length > 0
                ? List.of(handler.exception())
                : parameters.stream().filter(Throwable.class::isAssignableFrom).toList();
        for (Class<?> parameter : parameters) {
            if (!ApiCall.class.isAssignableFrom(parameter) && !handled.stream().allMatch(parameter::isAssignableFrom)) {
                throw new IllegalStateException("%s cannot take a %s, but only the ApiCall and the handled exception"
                        .formatted(method, parameter.getSimpleName()));
            }
        }
    }

    /** Calls the {@code @ExceptionHandler} that is closest to the failure's type, and returns its result. */
    @Nullable
    Object handle(Throwable failure, ApiCall call) {
        Method method = Objects.requireNonNull(methods.resolveMethodByExceptionType(failure.getClass()));
        Object[] arguments = Stream.of(method.getParameterTypes())
                .map(type -> ApiCall.class.isAssignableFrom(type) ? call : failure)
                .toArray();
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, bean.resolveBean(), arguments);
    }
}
