package dev.polyqueue.security;

import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.security.login.LoginPaths;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.stereotype.Component;

/** All that a secured server serves without a caller. Both filter chains ask here, and refuse whatever is not listed. */
@Component
final class PublicRoutes implements RequestMatcher {

    /** Matched against what has been determined about a call of an API, never against its path. */
    private final List<Predicate<ApiCall>> calls = List.of(
            ApiCall::isPreflight, // browsers send no credentials with it
            call -> "GetSigningCertificate".equals(call.action()), // to verify the pushes of MNS and SNS
            PublicRoutes::isUnsignedLink);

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

    /** The links in the messages of SNS, which hold a secret. One that is signed is authenticated like any other call. */
    private static boolean isUnsignedLink(ApiCall call) {
        return call.dialect() == Dialect.SNS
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
