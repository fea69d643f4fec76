package dev.polyqueue.security;

import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiResponder;
import dev.polyqueue.security.keys.Key;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;
import org.springframework.stereotype.Component;

/** Authenticates and authorizes API calls by delegating to each API's {@link ApiAuthenticator}. */
@Component
final class ApiAccess implements AuthorizationManager<RequestAuthorizationContext> {

    private static final String ANONYMOUS = "anonymous";
    private static final AuthorizationDecision GRANTED = new AuthorizationDecision(true);
    private static final AuthorizationDecision DENIED = new AuthorizationDecision(false);

    private final List<ApiAuthenticator<?>> apis;
    private final PublicRouteMatcher publicRoutes;
    private final ApiResponder responder;

    ApiAccess(List<ApiAuthenticator<?>> apis, PublicRouteMatcher publicRoutes, ApiResponder responder) {
        this.publicRoutes = publicRoutes;
        this.apis = apis;
        this.responder = responder;
    }

    /**
     * The authentication filter. It also writes the error response when {@link #authorize}, later in the chain, refuses
     * a call.
     */
    void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        ApiCall call = Objects.requireNonNull(ApiCall.find(request));
        try {
            Object principal =
                    publicRoutes.matches((HttpServletRequest) request) ? ANONYMOUS : authenticate(apiOf(call), call);
            SecurityContext context = SecurityContextHolder.createEmptyContext();
            context.setAuthentication(new PreAuthenticatedAuthenticationToken(principal, null, List.of()));
            SecurityContextHolder.setContext(context);
            chain.doFilter(request, response);
        } catch (RuntimeException refused) {
            responder.fail(call, refused);
        }
    }

    private static <C extends ApiCall> Object authenticate(ApiAuthenticator<C> api, ApiCall call) {
        if (!api.keys().areRequired()) {
            api.checkAnonymous(api.callType().cast(call));
            return ANONYMOUS;
        }
        try {
            Key<?> key = api.authenticate(api.callType().cast(call));
            call.authenticated(key);
            call.request().signedBy(key.name());
            call.notes().recordKeyId(key.id());
            return key;
        } catch (RuntimeException refused) {
            claimedKeyId(api, call).ifPresent(call.notes()::recordKeyId);
            throw refused;
        }
    }

    /** A client that has swapped its key's ID and secret must not get the secret logged. */
    private static <C extends ApiCall> Optional<String> claimedKeyId(ApiAuthenticator<C> api, ApiCall call) {
        try {
            return Optional.ofNullable(api.claimedKeyId(api.callType().cast(call)))
                    .filter(id -> !api.keys().hasSecret(id));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    @Override
    public AuthorizationResult authorize(
            Supplier<? extends @Nullable Authentication> authentication, RequestAuthorizationContext context) {
        ApiCall call = Objects.requireNonNull(ApiCall.find(context.getRequest()));
        Authentication caller = authentication.get();
        if (caller == null) {
            return DENIED;
        }
        if (caller.getPrincipal() instanceof Key<?> key && call.action() != null) {
            authorize(apiOf(call), call, key);
        }
        return GRANTED;
    }

    private static <C extends ApiCall> void authorize(ApiAuthenticator<C> api, ApiCall call, Key<?> key) {
        api.authorize(api.callType().cast(call), key);
    }

    private ApiAuthenticator<?> apiOf(ApiCall call) {
        for (ApiAuthenticator<?> api : apis) {
            if (api.callType().isInstance(call)) {
                return api;
            }
        }
        throw new IllegalStateException("No authenticator for " + call.api());
    }
}
