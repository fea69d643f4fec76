package dev.polyqueue.security.login;

import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import dev.polyqueue.platform.http.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.DefaultRedirectStrategy;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/** Handles unauthenticated requests: redirects browsers to the login page, and challenges programs for HTTP Basic. */
final class LoginEntryPoint implements AuthenticationEntryPoint {

    private static final RequestMatcher SWAGGER_UI =
            new OrRequestMatcher(pathPattern("/swagger-ui.html"), pathPattern("/swagger-ui/**"));

    private final boolean hasLoginPage;

    LoginEntryPoint(boolean hasLoginPage) {
        this.hasLoginPage = hasLoginPage;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws IOException {
        if (failure instanceof TooManyLoginsException) {
            response.setHeader(HttpHeaders.RETRY_AFTER, "60");
            Problem.of(429, "TooManyLogins", String.valueOf(failure.getMessage()))
                    .writeTo(response);
            return;
        }
        if (hasLoginPage && opensPage(request)) {
            String next = SWAGGER_UI.matches(request) ? "?next=swagger-ui.html" : "";
            new DefaultRedirectStrategy().sendRedirect(request, response, LoginPaths.PAGE + next);
            return;
        }
        // A page's scripts get no challenge, because the browser would open its own login dialog
        if (!hasLoginPage || !isFromScript(request)) {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"Polyqueue\", charset=\"UTF-8\"");
        }
        Problem report = failure instanceof BadCredentialsException
                ? Problem.of(401, "BadCredentials", "Incorrect username or password")
                : Problem.of(
                        401, "LoginRequired", "Log in, or send a username and password with HTTP Basic authentication");
        report.writeTo(response);
    }

    /**
     * Whether a browser is opening a page. Java's {@code HttpURLConnection} accepts HTML too, but sends no
     * {@code Accept-Language}.
     */
    private static boolean opensPage(HttpServletRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return request.getMethod().equals("GET")
                && accept != null
                && accept.contains(MediaType.TEXT_HTML_VALUE)
                && request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) != null;
    }

    /**
     * Browsers send {@code Sec-Fetch-Site} only over HTTPS and to localhost, so the console sends
     * {@code X-Requested-With}.
     */
    private static boolean isFromScript(HttpServletRequest request) {
        return request.getHeader("X-Requested-With") != null || request.getHeader("Sec-Fetch-Site") != null;
    }
}
