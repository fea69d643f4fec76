package dev.polyqueue.platform.dispatch;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.http.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.web.filter.OncePerRequestFilter;

/** Determines the API and the action of a request: once, after its body has been read and before Spring Security. */
final class ApiRoutingFilter extends OncePerRequestFilter {

    private static final String TOO_LARGE = "The body must not be larger than " + (ApiRequest.MAX_BODY_BYTES >> 20)
            + " MiB. To import a larger file, use the import command or the console";

    /** Health checks need no slot: only a few wait at a time, and a busy server must not look dead. */
    private static final Pattern HEALTH = Pattern.compile("/health|/actuator/health(/\\w+)?");

    private final Supplier<ApiRouter> router;

    /** @param router called at the first request, because Tomcat creates its filters before the database is ready */
    ApiRoutingFilter(Supplier<ApiRouter> router) {
        this.router = router;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        ApiRequest wire = Objects.requireNonNull(ApiRequest.find(request));
        Optional<String> tooLong = CallerAddress.lengthRefusal(wire, "");
        if (tooLong.isPresent()) {
            Problem.of(400, "BadRequest", tooLong.get()).writeTo(response);
            return;
        }
        ApiCall call = router.get().detect(wire);
        if (call == null ? admit(wire, response) : router.get().route(call, request)) {
            chain.doFilter(request, response);
        }
    }

    /**
     * Checks the host, the size and the limits for the server's own endpoints. The APIs do that themselves, with their
     * own errors.
     */
    private static boolean admit(ApiRequest request, HttpServletResponse response) throws IOException {
        Optional<String> hostRefusal = request.hostRefusal();
        if (hostRefusal.isPresent()) {
            Problem.of(403, "HostNotAllowed", hostRefusal.get()).writeTo(response);
        } else if (request.isLongerThan(ApiRequest.MAX_BODY_BYTES)) {
            Problem.of(413, Problem.of(413).getCode(), TOO_LARGE).writeTo(response);
        } else if (request.isThrottled()
                || !HEALTH.matcher(request.pathWithinApplication()).matches() && !request.tryTakeServerSlot()) {
            response.sendError(429);
        } else {
            return true;
        }
        return false;
    }
}
