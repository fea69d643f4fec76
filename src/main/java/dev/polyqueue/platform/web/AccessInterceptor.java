package dev.polyqueue.platform.web;

import dev.polyqueue.platform.web.ErrorFormat.Report;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * Refuses requests after Spring has chosen their handler. A check of the path before that would miss spellings that lead to the same
 * handler, such as {@code /%5Fpolyqueue} or {@code /_polyqueue;a}.
 */
public final class AccessInterceptor implements HandlerInterceptor {

    /** Decides who may use some handlers. */
    public interface Rule {

        /** Returns the error to respond with, or null to let the request pass. */
        @Nullable
        Report refusal(HttpServletRequest request);
    }

    private final @Nullable String controllerPackage;
    private final Rule rule;

    private AccessInterceptor(@Nullable String controllerPackage, Rule rule) {
        this.controllerPackage = controllerPackage;
        this.rule = rule;
    }

    /** Applies a rule to all controllers in the package of a class, and keeps pages of other sites from them. */
    public static AccessInterceptor forControllersBeside(Class<?> type, Rule rule) {
        return new AccessInterceptor(
                type.getPackageName(),
                request -> ApiRequest.isFromOtherOrigin(request::getHeader) ? Report.json(403) : rule.refusal(request));
    }

    /** Applies a rule to all handlers that the interceptor is registered for. */
    public static AccessInterceptor forAll(Rule rule) {
        return new AccessInterceptor(null, rule);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        Report refusal = appliesTo(handler) ? rule.refusal(request) : null;
        if (refusal == null) {
            return true;
        }
        response.setStatus(refusal.status());
        refusal.headers().forEach(response::setHeader);
        response.setContentType(refusal.contentType());
        response.setContentLength(refusal.body().length);
        response.getOutputStream().write(refusal.body());
        return false;
    }

    private boolean appliesTo(Object handler) {
        return controllerPackage == null
                || handler instanceof HandlerMethod method
                        && method.getBeanType().getPackageName().equals(controllerPackage);
    }
}
