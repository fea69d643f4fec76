package dev.polyqueue.security.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.oauth2.client.web.AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2ParameterNames;
import org.springframework.web.util.WebUtils;

/**
 * Stores the OpenID logins in progress in a bounded cache, keyed by a cookie. Spring's repository would create a
 * session for each, which would let anybody fill the heap.
 */
final class PendingAuthorizationRequests implements AuthorizationRequestRepository<OAuth2AuthorizationRequest> {

    private static final String COOKIE = "POLYQUEUE_LOGIN";
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    /**
     * Bounds the total length of the cached URLs, which contain the caller's {@code Host} header. Enough for a few
     * thousand logins.
     */
    private static final int MAX_CHARACTERS = 1_000_000;

    private final Cache<String, OAuth2AuthorizationRequest> pending = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_CHARACTERS)
            .<String, OAuth2AuthorizationRequest>weigher(
                    (_, request) -> request.getAuthorizationRequestUri().length())
            .expireAfterWrite(LIFETIME)
            .build();

    @Override
    public void saveAuthorizationRequest(
            OAuth2AuthorizationRequest authorization, HttpServletRequest request, HttpServletResponse response) {
        String id = UUID.randomUUID().toString();
        pending.put(id, authorization);
        ResponseCookie cookie = ResponseCookie.from(COOKIE, id)
                .path(request.getContextPath() + LoginPaths.CALLBACK)
                .maxAge(LIFETIME)
                .httpOnly(true)
                .secure(request.isSecure())
                .sameSite("Lax")
                .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest loadAuthorizationRequest(HttpServletRequest request) {
        OAuth2AuthorizationRequest found = pending.getIfPresent(id(request));
        return found != null && Objects.equals(found.getState(), request.getParameter(OAuth2ParameterNames.STATE))
                ? found
                : null;
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(
            HttpServletRequest request, HttpServletResponse response) {
        return loadAuthorizationRequest(request) == null
                ? null
                : pending.asMap().remove(id(request));
    }

    private static String id(HttpServletRequest request) {
        Cookie cookie = WebUtils.getCookie(request, COOKIE);
        return cookie == null ? "" : cookie.getValue();
    }
}
