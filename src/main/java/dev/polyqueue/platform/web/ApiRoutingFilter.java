package dev.polyqueue.platform.web;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.web.ErrorFormat.Report;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.WebUtils;

/** Determines the API and the action of a request: once, after its body has been read and before Spring Security. */
final class ApiRoutingFilter extends OncePerRequestFilter {

    /**
     * @param anyPath the detectors that are asked for every request, in their order
     * @param otherPaths those that are then asked unless the path is one of {@link ServerPaths}
     */
    record Apis(List<ApiDetector> anyPath, List<ApiDetector> otherPaths, Map<Dialect, ApiHandlerMapping> mappings, ApiResponder responder) {}

    private final Supplier<Apis> apis;
    private final AllowedHosts hosts;
    private final RequestSlots slots;

    /** @param apis called at the first request, because Tomcat creates its filters before the database is ready */
    ApiRoutingFilter(Supplier<Apis> apis, AllowedHosts hosts, RequestSlots slots) {
        this.apis = apis;
        this.hosts = hosts;
        this.slots = slots;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        ApiRequest wire = new ApiRequest(Exchange.of(request), hosts, slots);
        request.setAttribute(ApiRequest.class.getName(), wire);
        ApiCall call;
        try {
            call = detect(wire);
        } catch (Bridge.Served served) {
            return;
        }
        if (call == null ? admit(wire, response) : route(call, request)) {
            chain.doFilter(request, response);
        }
    }

    private @Nullable ApiCall detect(ApiRequest request) {
        ApiCall call = firstOf(apis.get().anyPath, request);
        return call != null || ServerPaths.contain(request.pathWithinApplication())
                ? call
                : firstOf(apis.get().otherPaths, request);
    }

    private static @Nullable ApiCall firstOf(List<ApiDetector> detectors, ApiRequest request) {
        for (ApiDetector detector : detectors) {
            ApiCall call = detector.detect(request);
            if (call != null) {
                return call;
            }
        }
        return null;
    }

    /** Returns false if the API has refused the call. */
    private boolean route(ApiCall call, HttpServletRequest request) {
        call.attachTo(request);
        try {
            BufferedRequest buffered = Objects.requireNonNull(WebUtils.getNativeRequest(request, BufferedRequest.class));
            buffered.normalize("/", Map.of()); // for the advice, if the API cannot read the request
            buffered.normalize(call.route(), call.parameters());
            Objects.requireNonNull(apis.get().mappings.get(call.dialect())).select(call, request);
            call.routed();
            return true;
        } catch (Exception refused) {
            apis.get().responder.fail(call, refused);
            return false;
        }
    }

    /** Makes the checks for requests to the server's own pages that the APIs make in their own formats. */
    private boolean admit(ApiRequest request, HttpServletResponse response) throws IOException {
        if (request.hasForeignHost()) {
            Report.json(
                            403,
                            "HostNotAllowed",
                            "Browsers may not use this server by this host name. To allow it, add it to POLYQUEUE_ALLOWED_HOSTS")
                    .writeTo(response);
        } else if (request.isLongerThan(ApiRequest.MAX_BODY_BYTES)) {
            response.sendError(413);
        } else if (request.isThrottled()
                || ServerPaths.contain(request.pathWithinApplication()) && !slots.tryServerRequest(request.exchange())) {
            response.sendError(429);
        } else {
            return true;
        }
        return false;
    }
}
