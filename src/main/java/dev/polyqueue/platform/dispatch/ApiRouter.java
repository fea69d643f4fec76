package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.BufferedRequest;
import dev.polyqueue.platform.http.TreeBudget;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.util.WebUtils;

/**
 * Finds the API of a request with the {@link ApiDetector}s, and its controller method with that API's
 * {@link ApiHandlerMapping}.
 */
@Component
final class ApiRouter {

    private static final int FREE_PARAMETERS = 100;

    private final List<ApiDetector> detectors;
    private final Map<Api, ApiHandlerMapping> mappings;
    private final ApiResponder responder;

    ApiRouter(List<ApiDetector> detectors, List<ApiHandlerMapping> mappings, ApiResponder responder) {
        this.detectors = detectors;
        this.mappings = mappings.stream().collect(Collectors.toMap(ApiHandlerMapping::api, Function.identity()));
        this.responder = responder;
    }

    /** Returns null if the request is for no API. */
    @Nullable
    ApiCall detect(ApiRequest request) {
        for (ApiDetector detector : detectors) {
            if (detector == ServerPaths.DETECTOR && ServerPaths.contain(request.pathWithinApplication())) {
                return null;
            }
            ApiCall call = detector.detect(request);
            if (call != null) {
                return call;
            }
        }
        return null;
    }

    /** Chooses the controller method. Returns false if the API has refused the call, which is then answered. */
    boolean route(ApiCall call, HttpServletRequest request) {
        call.attachTo(request);
        responder.begin(call);
        try {
            reserveForQuery(call.request());
            Objects.requireNonNull(WebUtils.getNativeRequest(request, BufferedRequest.class))
                    .normalize(call.route(), call.parameters());
            Objects.requireNonNull(mappings.get(call.api())).select(call, request);
            call.routed();
            return true;
        } catch (Exception refused) {
            responder.fail(call, refused);
            return false;
        }
    }

    /** Routing and signatures need all parameters of the query string, which has room for thousands. */
    private static void reserveForQuery(ApiRequest request) {
        int parameters = StringUtils.countOccurrencesOf(Objects.toString(request.query(), ""), "&");
        request.reserve((long) Math.max(0, parameters - FREE_PARAMETERS) * TreeBudget.NODE_BYTES);
    }
}
