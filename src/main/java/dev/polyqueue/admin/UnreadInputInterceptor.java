package dev.polyqueue.admin;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.security.AdminRoutes;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.core.MethodParameter;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Refuses a body or parameter that its route does not read. It may be a condition, without which the request would
 * apply to all messages.
 */
@Component
class UnreadInputInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final String CONSOLE_PACKAGE = UnreadInputInterceptor.class.getPackageName() + ".console.";

    private static final Pattern EMPTY_BODY = Pattern.compile("\\s*+(\\{\\s*+}\\s*+)?");
    private static final int MAX_EMPTY_BODY_BYTES = 100;

    /** Scripts and the commands add these to all their requests about a queue. */
    private static final List<String> PLACE = List.of("api", "account", "region", "group");

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/_polyqueue/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod route && request.getDispatcherType() == DispatcherType.REQUEST) {
            List<MethodParameter> inputs = List.of(route.getMethodParameters());
            ApiRequest wire = Objects.requireNonNull(ApiRequest.find(request));
            boolean readsBody = inputs.stream().anyMatch(input -> input.hasParameterAnnotation(RequestBody.class));
            if (!readsBody) {
                checkNoBody(wire);
            }
            // The test tools check their own parameters. A form's fields count as parameters, but its route refuses it
            boolean isForm = wire.body().length > 0
                    && StringUtils.startsWithIgnoreCase(
                            wire.contentType(), MediaType.APPLICATION_FORM_URLENCODED_VALUE);
            if (route.getBeanType().getName().startsWith(CONSOLE_PACKAGE) && !(readsBody && isForm)) {
                checkParameters(request, inputs);
            }
        }
        return true;
    }

    private static void checkNoBody(ApiRequest wire) {
        if (wire.isLongerThan(MAX_EMPTY_BODY_BYTES)
                || !EMPTY_BODY
                        .matcher(new String(wire.body(), StandardCharsets.UTF_8))
                        .matches()) {
            throw new InvalidRequestException("This request takes no body. Its parameters go in the URL");
        }
    }

    private static void checkParameters(HttpServletRequest request, List<MethodParameter> inputs) {
        // Such a route takes conditions of any name, and refuses the unknown ones itself
        boolean readsAll = inputs.stream()
                .anyMatch(input ->
                        input.hasParameterAnnotation(RequestParam.class) && input.getParameterType() == Map.class);
        Set<String> known = knownNames(request, inputs);
        request.getParameterMap().forEach((name, values) -> {
            if (!readsAll && !known.contains(name)) {
                throw new InvalidRequestException("Unknown parameter " + name + ". This request accepts "
                        + (known.isEmpty() ? "none" : "only " + String.join(", ", known)));
            }
            if (values.length > 1) {
                throw new InvalidRequestException("Specify " + name + " only once");
            }
        });
    }

    private static Set<String> knownNames(HttpServletRequest request, List<MethodParameter> inputs) {
        Map<?, ?> inPath = (Map<?, ?>) Objects.requireNonNullElse(
                request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE), Map.of());
        Set<String> known = new TreeSet<>();
        inputs.stream()
                .flatMap(UnreadInputInterceptor::namesOf)
                .filter(name -> !inPath.containsKey(name))
                .forEach(known::add);
        // They cannot narrow what a task's or erasure's ID means, and a read changes nothing
        if (inPath.containsKey("task") || inPath.containsKey("erasure") || !AdminRoutes.CHANGES.matches(request)) {
            known.addAll(PLACE);
        }
        return known;
    }

    private static Stream<String> namesOf(MethodParameter input) {
        RequestParam parameter = input.getParameterAnnotation(RequestParam.class);
        if (parameter != null) {
            return Stream.of(parameter.name().isEmpty() ? input.getParameter().getName() : parameter.name());
        }
        Class<?> type = input.getParameterType();
        return type.isAnnotationPresent(ParameterObject.class)
                ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName)
                : Stream.empty();
    }
}
