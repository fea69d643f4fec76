package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.queue.Api;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Maps the requests of one API to the methods of its {@link ApiController}s. It is asked once, by
 * {@link ApiRoutingFilter}, because Spring Security needs the action. The dispatcher later gets that choice from
 * {@link SelectedHandlerMapping}.
 */
public class ApiHandlerMapping extends RequestMappingHandlerMapping {

    private final Api api;
    private final Map<Method, String> actions = new ConcurrentHashMap<>();

    public ApiHandlerMapping(Api api) {
        this.api = api;
    }

    public final Api api() {
        return api;
    }

    @Override
    protected boolean isHandler(Class<?> type) {
        ApiController controller = AnnotatedElementUtils.findMergedAnnotation(type, ApiController.class);
        return controller != null && controller.value() == api;
    }

    /** The name of the operation that a method implements. Defaults to the capitalized method name. */
    protected String actionOf(HandlerMethod handler) {
        return StringUtils.capitalize(handler.getMethod().getName());
    }

    /** The names of all operations. */
    public final SortedSet<String> actions() {
        SortedSet<String> names = new TreeSet<>();
        getHandlerMethods().values().forEach(handler -> names.add(actionOf(handler)));
        return Collections.unmodifiableSortedSet(names);
    }

    /** Chooses the method for a call, and records it there. Records nothing if none matches. */
    final void select(ApiCall call, HttpServletRequest request) throws Exception {
        ServletRequestPathUtils.parseAndCache(request);
        HandlerMethod handler = super.getHandlerInternal(request);
        if (handler != null) {
            @SuppressWarnings("unchecked")
            Map<String, String> variables =
                    (Map<String, String>) request.getAttribute(URI_TEMPLATE_VARIABLES_ATTRIBUTE);
            String action = actions.computeIfAbsent(handler.getMethod(), _ -> actionOf(handler));
            call.select(handler, action, Objects.requireNonNullElse(variables, Map.of()));
        }
    }

    /** Returns null, because the dispatcher asks only about requests that belong to no API. */
    @Override
    protected final @Nullable HandlerMethod getHandlerInternal(HttpServletRequest request) {
        return null;
    }

    /** Unlike Spring, does not let HEAD match GET, which would receive messages and drop them. */
    @Override
    protected @Nullable RequestMappingInfo getMatchingMapping(RequestMappingInfo info, HttpServletRequest request) {
        Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
        return methods.isEmpty() || methods.contains(RequestMethod.resolve(request.getMethod()))
                ? super.getMatchingMapping(info, request)
                : null;
    }

    /**
     * The APIs have their own errors for a wrong method or a missing parameter: see {@link ApiCall#noSuchOperation}.
     */
    @Override
    protected @Nullable HandlerMethod handleNoMatch(
            Set<RequestMappingInfo> infos, String lookupPath, HttpServletRequest request) {
        return null;
    }
}
