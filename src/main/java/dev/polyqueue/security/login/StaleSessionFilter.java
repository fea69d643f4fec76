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
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/** Invalidates a session before its request is served if the user's entry has changed or the login is too old. */
final class StaleSessionFilter extends OncePerRequestFilter {

    /**
     * Forces a new login, because an open console keeps its session alive and an OpenID provider is consulted only at
     * login.
     */
    static final Duration MAX_AGE = Duration.ofHours(12);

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
        }
        chain.doFilter(request, response);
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
            return session != null && wallClock.millis() - session.getCreationTime() > MAX_AGE.toMillis();
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
