package dev.polyqueue.security;

import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.security.login.LoginPaths;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.stereotype.Component;

/**
 * The requests that a secured server serves without authentication. Both filter chains use this list, and require
 * authentication for everything else.
 */
@Component
final class PublicRouteMatcher implements RequestMatcher {

    /** API calls are matched by their resolved action, never by their path. */
    private final List<Predicate<ApiCall>> calls = List.of(
            ApiCall::isPreflight, // browsers send no credentials with it
            call -> "GetSigningCertificate".equals(call.action()), // to verify MNS and SNS pushes
            PublicRouteMatcher::isUnsignedLink);

    private final RequestMatcher paths = new OrRequestMatcher(
            EndpointRequest.to("health"), // without details
            pathPattern(GET, LoginPaths.PAGE),
            pathPattern(GET, "/console/login.js"),
            pathPattern(GET, "/console/session.js"),
            pathPattern(GET, "/console/console.css"),
            pathPattern(GET, "/console/icon.svg"),
            pathPattern(GET, LoginPaths.OPTIONS),
            pathPattern(POST, LoginPaths.PASSWORD),
            pathPattern(GET, LoginPaths.AUTHORIZATION + "/*"),
            pathPattern(GET, LoginPaths.CALLBACK + "/*"),
            pathPattern(POST, LoginPaths.LOGOUT));

    /**
     * Matches the confirmation and unsubscribe links in SNS messages, which carry their own secret. A signed request is
     * authenticated like any other call.
     */
    private static boolean isUnsignedLink(ApiCall call) {
        return call.api() == Api.SNS
                && ("ConfirmSubscription".equals(call.action()) || "Unsubscribe".equals(call.action()))
                && call.request().header("Authorization") == null
                && !Objects.toString(call.request().query()).contains("X-Amz-Signature=");
    }

    @Override
    public boolean matches(HttpServletRequest request) {
        ApiCall call = ApiCall.find(request);
        if (call == null) {
            return paths.matches(request);
        }
        for (Predicate<ApiCall> isPublic : calls) {
            if (isPublic.test(call)) {
                return true;
            }
        }
        return false;
    }
}
