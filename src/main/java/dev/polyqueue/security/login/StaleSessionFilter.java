package dev.polyqueue.security.login;

import dev.polyqueue.platform.http.Exchange;
import dev.polyqueue.security.keys.UserDirectory;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Invalidates a session before its request is served if the user's entry has changed, the login is too old, or the user
 * has been idle for too long. The container's own timeout counts every request, also the polls of an untouched page.
 */
final class StaleSessionFilter extends OncePerRequestFilter {

    /** Forces even an active user to log in again, because an OpenID provider is consulted only at login. */
    static final Duration MAX_AGE = Duration.ofHours(12);

    /** The milliseconds since the user last touched the page. A request without this header is activity itself. */
    private static final String IDLE_HEADER = "Polyqueue-Idle";

    private static final String ACTIVE_AT = StaleSessionFilter.class.getName() + ".activeAt";

    private final UserDirectory users;
    private final InstantSource wallClock;

    StaleSessionFilter(UserDirectory users, InstantSource wallClock) {
        this.users = users;
        this.wallClock = wallClock;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        HttpSession session = request.getSession(false);
        if (session != null && isStale(SecurityContextHolder.getContext().getAuthentication(), session)) {
            SessionLimit.end(session);
            SecurityContextHolder.clearContext();
        } else if (session != null) {
            recordActivity(session, Math.max(0, NumberUtils.toLong(request.getHeader(IDLE_HEADER))));
        }
        chain.doFilter(request, response);
    }

    /** The latest activity counts, because the user's other tabs may be idle. */
    private void recordActivity(HttpSession session, long idleMillis) {
        try {
            session.setAttribute(ACTIVE_AT, Math.max(activeAt(session), wallClock.millis() - idleMillis));
        } catch (IllegalStateException _) {
            // just ended by another request
        }
    }

    private static long activeAt(HttpSession session) {
        return session.getAttribute(ACTIVE_AT) instanceof Long time ? time : session.getCreationTime();
    }

    private boolean hasExpired(HttpSession session) {
        long now = wallClock.millis();
        Duration timeout = Duration.ofSeconds(session.getMaxInactiveInterval());
        return now - session.getCreationTime() > MAX_AGE.toMillis()
                || timeout.isPositive() && now - activeAt(session) > timeout.toMillis();
    }

    /** A filter for authenticated requests, with or without a session, that ends them when their login ends. */
    void watch(ServletRequest request, ServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Authentication caller = SecurityContextHolder.getContext().getAuthentication();
        HttpSession session = ((HttpServletRequest) request).getSession(false);
        Exchange.cutWhen(request, () -> isStale(caller, session));
        chain.doFilter(request, response);
    }

    private boolean isStale(@Nullable Authentication caller, @Nullable HttpSession session) {
        if (caller != null && caller.getPrincipal() instanceof FileUser user && !user.isStillIn(users)) {
            return true;
        }
        try {
            return session != null && hasExpired(session);
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
