package dev.polyqueue.platform.dispatch;

import java.util.List;

/** The paths of the server's own pages and endpoints, which must not be taken for the paths of queues. */
final class ServerPaths {

    private static final List<String> PAGES = List.of("/console", "/swagger-ui.html");
    private static final List<String> FOLDERS =
            List.of("/console/", "/_polyqueue/", "/swagger-ui/", "/openapi/", "/v3/api-docs/");

    /** Claims nothing. It marks the position among the detectors at which {@link ApiRouter} checks for these paths. */
    static final ApiDetector DETECTOR = _ -> null;

    private ServerPaths() {}

    /** Decides only who serves a request. Spring Security protects these paths in every spelling. */
    static boolean contain(String path) {
        for (String folder : FOLDERS) {
            if (path.startsWith(folder)) {
                return true;
            }
        }
        return PAGES.contains(path);
    }
}
