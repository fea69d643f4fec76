package dev.polyqueue.platform.http;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes requests that a browser sends for a web page other than the server's own. Without this check, any page
 * that a user visits could read and delete messages. It relies only on headers that such a page can neither set nor
 * remove.
 */
final class CrossSiteGuard {

    static final String HOST_NOT_ALLOWED =
            "This server does not accept the host name in the request. To allow it, add it to"
                    + " POLYQUEUE_ALLOWED_HOSTS";

    private static final String OTHER_SITE = "Requests from web pages on other sites are not allowed";
    private static final String FETCH_SITE = "Sec-Fetch-Site";

    private final AllowedHosts hosts;
    private final boolean secured;

    /** @param secured whether callers need a key or a login, so that programs may use any host name */
    CrossSiteGuard(AllowedHosts hosts, boolean secured) {
        this.hosts = hosts;
        this.secured = secured;
    }

    /**
     * Returns the reason for the caller; empty if the request comes from a program or from one of the server's pages.
     */
    Optional<String> refusal(ApiRequest request) {
        if (hasForeignHost(request)) {
            return Optional.of(HOST_NOT_ALLOWED);
        }
        return mayBeFromOtherOrigin(request) ? Optional.of(OTHER_SITE) : Optional.empty();
    }

    /**
     * Checks {@code Host}, nearly the only header that a page cannot set after DNS rebinding. So without keys, the
     * check applies to all callers.
     */
    boolean hasForeignHost(ApiRequest request) {
        String host = request.header("Host");
        return mayBeFromBrowser(request) ? !hosts.allow(host) : !secured && !hosts.allowForProgram(host);
    }

    /** Whether the user has opened the URL, or one that redirects to it. */
    boolean isOpenedByUser(ApiRequest request) {
        return "none".equals(request.header(FETCH_SITE)) && !hasForeignHost(request);
    }

    /**
     * Browsers send {@code Origin} unless the request is a plain GET or HEAD, and {@code Sec-Fetch-Site} only over
     * HTTPS and to localhost. Without either, a browser must show that the page is the server's: a page of another
     * origin can remove {@code Referer}, but can neither forge it nor disguise the browser.
     */
    private static boolean mayBeFromOtherOrigin(ApiRequest request) {
        String origin = request.header("Origin");
        if (origin != null) {
            return !isOnServer(origin + "/", request);
        }
        String site = request.header(FETCH_SITE);
        if (site != null) {
            return !site.equals("same-origin");
        }
        return hasHeadersOfBrowser(request) && !isOnServer(request.header("Referer"), request);
    }

    /**
     * Whether a URL has the host and port that the request is for: those of this server, or of a proxy in front of it.
     */
    private static boolean isOnServer(@Nullable String url, ApiRequest request) {
        String host = request.header("Host");
        if (url == null || host == null) {
            return false;
        }
        String page = url.toLowerCase(Locale.ROOT);
        String root = "://" + host.toLowerCase(Locale.ROOT) + "/";
        return page.startsWith("http" + root) || page.startsWith("https" + root);
    }

    /**
     * Programs such as Celery and Playwright have a browser's user agent, but send no {@code Accept-Language}. A page
     * can make that header empty, but cannot remove it. A browser that has no languages is recognized by its encodings
     * over plain HTTP, which change only in a request for a range. Its other methods carry {@code Origin}.
     */
    private static boolean hasHeadersOfBrowser(ApiRequest request) {
        String agent = request.header("User-Agent");
        if (agent == null || !agent.startsWith("Mozilla/")) {
            return false;
        }
        boolean hasEncodingsOfBrowser =
                "gzip, deflate".equals(request.header("Accept-Encoding")) || request.header("Range") != null;
        return request.header("Accept-Language") != null || isRead(request) && hasEncodingsOfBrowser;
    }

    private static boolean isRead(ApiRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    /**
     * Some browsers let a page change {@code User-Agent} for its own origin, but none lets it remove {@code
     * Accept-Language}. Node's {@code fetch} sends that too, but with {@code Sec-Fetch-Mode}, which pages cannot set.
     */
    private static boolean mayBeFromBrowser(ApiRequest request) {
        return request.header("Origin") != null
                || request.header(FETCH_SITE) != null
                || hasHeadersOfBrowser(request)
                || isRead(request)
                        && request.header("Accept-Language") != null
                        && request.header("Sec-Fetch-Mode") == null;
    }
}
