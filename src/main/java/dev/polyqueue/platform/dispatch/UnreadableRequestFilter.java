package dev.polyqueue.platform.dispatch;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.RequestPath;

/**
 * Refuses requests that Tomcat or Spring cannot read, which would otherwise count and be logged as failures of the
 * server.
 */
final class UnreadableRequestFilter extends HttpFilter {

    private static final long serialVersionUID = 1;

    /**
     * Spring Boot throws if a request names a subcomponent of an unknown health component. None of ours has
     * subcomponents.
     */
    private static final Pattern PART_OF_HEALTH = Pattern.compile("/actuator/health/[^/]+/.+");

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (ApiCall.find(request) != null) {
            chain.doFilter(request, response);
        } else if (!isReadable(request)) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST);
        } else if (PART_OF_HEALTH.matcher(request.getServletPath()).matches()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Tomcat resolves {@code ..}, but Spring does not. */
    private static boolean isRelative(PathContainer.Element element) {
        return element instanceof PathContainer.PathSegment segment
                && (segment.valueToMatch().equals("..")
                        || segment.valueToMatch().equals("."));
    }

    private static boolean isReadable(HttpServletRequest request) {
        try {
            Stream<String> parameters =
                    request.getParameterMap().values().stream().flatMap(Arrays::stream);
            RequestPath path = RequestPath.parse(request.getRequestURI(), request.getContextPath());
            String contentType = request.getContentType();
            return parameters.noneMatch(value -> value.indexOf('\0') >= 0) // PostgreSQL accepts no such text
                    && path.elements().stream().noneMatch(UnreadableRequestFilter::isRelative)
                    && (contentType == null || MediaType.parseMediaType(contentType) != null);
        } catch (RuntimeException _) {
            return false;
        }
    }
}
