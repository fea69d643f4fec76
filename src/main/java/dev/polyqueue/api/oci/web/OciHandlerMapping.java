package dev.polyqueue.api.oci.web;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.condition.PathPatternsRequestCondition;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

/** Maps requests to the controllers of OCI Queue, and tells a wrong method from a wrong path. */
@Component
public final class OciHandlerMapping extends ApiHandlerMapping {

    OciHandlerMapping() {
        super(Api.OCI);
    }

    @Override
    protected @Nullable HandlerMethod handleNoMatch(
            Set<RequestMappingInfo> mappings, String lookupPath, HttpServletRequest request) {
        if (ApiCall.find(request) instanceof OciCall call
                && mappings.stream().anyMatch(mapping -> matchesPath(mapping, request))) {
            call.refuseMethod();
        }
        return null;
    }

    private static boolean matchesPath(RequestMappingInfo mapping, HttpServletRequest request) {
        PathPatternsRequestCondition paths = mapping.getPathPatternsCondition();
        return paths != null && paths.getMatchingCondition(request) != null;
    }
}
