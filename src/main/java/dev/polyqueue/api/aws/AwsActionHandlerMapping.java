package dev.polyqueue.api.aws;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

/**
 * Finds an {@link AwsAction} method with one map lookup, where Spring would test the conditions of every method.
 * {@code @RequestMapping} methods are found as usual.
 */
public class AwsActionHandlerMapping extends ApiHandlerMapping {

    private static final String ACTIONS = "/actions/";
    private static final String RESOURCE_ACTIONS = "/resource/actions/";

    /** This map and {@link #names} are filled at startup, and only read afterwards. */
    private final Map<String, HandlerMethod> byRoute = new HashMap<>();

    private final Set<String> names = new TreeSet<>();

    public AwsActionHandlerMapping(Api api) {
        super(api);
    }

    /**
     * The path under which an action is mapped, whatever the real path of its request.
     *
     * @param action as the request names it
     * @param onResourcePath whether the request was sent to the URL of a resource
     */
    public static String routeOf(String action, boolean onResourcePath) {
        boolean isName = action.chars().allMatch(c -> c >= 'A' && c <= 'Z' || c >= 'a' && c <= 'z');
        return (onResourcePath ? RESOURCE_ACTIONS : ACTIONS) + (isName ? action : "");
    }

    /** The action names of all {@link AwsAction} methods. */
    public Set<String> awsActions() {
        return Collections.unmodifiableSet(names);
    }

    @Override
    protected @Nullable RequestMappingInfo getMappingForMethod(Method method, Class<?> controller) {
        AwsAction action = method.getAnnotation(AwsAction.class);
        if (action == null) {
            return super.getMappingForMethod(method, controller);
        }
        String route = routeOf(action.value(), false);
        RequestMappingInfo.Builder mapping = action.onResourcePaths()
                ? RequestMappingInfo.paths(route, routeOf(action.value(), true))
                : RequestMappingInfo.paths(route);
        return mapping.options(getBuilderConfiguration()).build();
    }

    @Override
    protected void handlerMethodsInitialized(Map<RequestMappingInfo, HandlerMethod> methods) {
        super.handlerMethodsInitialized(methods);
        methods.forEach((mapping, method) -> {
            if (method.hasMethodAnnotation(AwsAction.class)) {
                names.add(actionOf(method));
                mapping.getDirectPaths().forEach(route -> byRoute.put(route, method));
            }
        });
    }

    @Override
    protected @Nullable HandlerMethod lookupHandlerMethod(String route, HttpServletRequest request) throws Exception {
        HandlerMethod action = byRoute.get(route);
        return action != null ? action : super.lookupHandlerMethod(route, request);
    }

    /**
     * Routes a CORS preflight to our OPTIONS methods. Spring would match it by the method that it asks about, and
     * answer it itself.
     */
    @Override
    protected @Nullable RequestMappingInfo getMatchingMapping(RequestMappingInfo mapping, HttpServletRequest request) {
        if (RequestMethod.resolve(request.getMethod()) == RequestMethod.OPTIONS) {
            return mapping.getMethodsCondition().getMethods().contains(RequestMethod.OPTIONS) ? mapping : null;
        }
        return super.getMatchingMapping(mapping, request);
    }

    @Override
    protected String actionOf(HandlerMethod method) {
        AwsAction action = method.getMethodAnnotation(AwsAction.class);
        return action == null ? super.actionOf(method) : action.value();
    }
}
