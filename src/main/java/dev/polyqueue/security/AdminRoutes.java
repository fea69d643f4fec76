package dev.polyqueue.security;

import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import java.util.List;
import org.springframework.http.HttpMethod;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Request matchers for the routes outside the queue APIs. They match paths as Spring MVC does, so a different spelling
 * of a path cannot bypass them.
 */
public final class AdminRoutes {

    /** The data endpoints of the console and the test tools. */
    static final RequestMatcher DATA = pathPattern("/_polyqueue/**");

    static final RequestMatcher CONSOLE_PAGES = pathPattern("/console/**");

    /** The pages of the console and Swagger UI, both of which display messages. */
    static final RequestMatcher PAGES = new OrRequestMatcher(CONSOLE_PAGES, pathPattern("/swagger-ui/**"));

    public static final RequestMatcher TEST_TOOLS = new OrRequestMatcher(
            pathPattern(
                    "/_polyqueue/{tool:accounts|address|clock|events|faults|finish|functions|report|requests|reset|teardown|triggers|warnings}/**"),
            pathPattern("/_polyqueue/queues/*/{tool:idle|triggers}"));

    /** The console's pages, and the requests that they make. */
    public static final RequestMatcher CONSOLE =
            request -> CONSOLE_PAGES.matches(request) || DATA.matches(request) && !TEST_TOOLS.matches(request);

    static final RequestMatcher EXPORTS =
            new OrRequestMatcher(pathPattern("/_polyqueue/queues/*/export"), pathPattern("/_polyqueue/queue-file"));

    static final RequestMatcher IMPORTS = pathPattern("/_polyqueue/queues/*/import/**");

    /** Every request that may change something. */
    public static final RequestMatcher CHANGES =
            request -> !List.of("GET", "HEAD", "OPTIONS").contains(request.getMethod());

    /** A plan is posted, because it has a body, but only reads. */
    private static final RequestMatcher PLANS = pathPattern(HttpMethod.POST, "/_polyqueue/queue-file/plan");

    /** A selection changes no message, and a viewer needs one for an export. */
    private static final RequestMatcher SELECTIONS = pathPattern(HttpMethod.POST, "/_polyqueue/queues/*/selections");

    /** Nor does a preview, or the check of a file. */
    private static final RequestMatcher PREVIEWS = new OrRequestMatcher(
            pathPattern("/_polyqueue/{kind:queues|topics}/*/previews/**"),
            pathPattern("/_polyqueue/queues/*/import/check"));

    /** The {@link #CHANGES} that need an operator. */
    public static final RequestMatcher WRITES = request -> CHANGES.matches(request)
            && !PLANS.matches(request)
            && !SELECTIONS.matches(request)
            && !PREVIEWS.matches(request);

    private AdminRoutes() {}
}
