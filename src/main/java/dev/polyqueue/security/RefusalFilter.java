package dev.polyqueue.security;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses requests that are forbidden whoever sends them. An authorization rule would ask anonymous callers to log in
 * instead.
 */
abstract class RefusalFilter extends OncePerRequestFilter {

    private final Problem refusal;

    private RefusalFilter(String code, String message) {
        this.refusal = Problem.of(HttpServletResponse.SC_FORBIDDEN, code, message);
    }

    abstract boolean refuses(HttpServletRequest request);

    Problem refusal(HttpServletRequest request) {
        return refusal;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (refuses(request)) {
            refusal(request).writeTo(response);
        } else {
            chain.doFilter(request, response);
        }
    }

    /**
     * Refuses cross-site requests that read data or change anything. Links to pages still work. This also protects a
     * server without logins.
     */
    static final class OtherSites extends RefusalFilter {

        OtherSites() {
            super("Forbidden", "Cross-site requests are not allowed. A proxy must forward the Host header");
        }

        @Override
        boolean refuses(HttpServletRequest request) {
            ApiRequest wire = ApiRequest.find(request);
            return wire != null
                    && wire.webPageRefusal().isPresent()
                    && (AdminRoutes.DATA.matches(request) && !wire.isOpenedByUser()
                            || AdminRoutes.CHANGES.matches(request));
        }

        /** Paths outside the console and test tools get a 404: MNS, for example, does not claim cross-site requests. */
        @Override
        Problem refusal(HttpServletRequest request) {
            return AdminRoutes.DATA.matches(request) || AdminRoutes.CONSOLE_PAGES.matches(request)
                    ? super.refusal(request)
                    : Problem.of(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    /**
     * Refuses all changes in read-only mode, even by operators. That includes the test tools, which can delete as much
     * as the console.
     */
    static final class ReadOnlyConsole extends RefusalFilter {

        ReadOnlyConsole() {
            super(
                    "ReadOnly",
                    "The console and the test tools are read-only. To allow changes, set POLYQUEUE_CONSOLE=on");
        }

        @Override
        boolean refuses(HttpServletRequest request) {
            return AdminRoutes.WRITES.matches(request)
                    && (AdminRoutes.CONSOLE.matches(request) || AdminRoutes.TEST_TOOLS.matches(request));
        }
    }
}
