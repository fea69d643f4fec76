package dev.polyqueue.platform.http;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The address at which a caller has reached the server, and the one that it has come from. */
public final class CallerAddress {

    /** A loopback name or address without a port. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)([a-z0-9_.-]*\\.)?localhost\\.?|127(\\.[0-9]{1,3}){3}|\\[::1]");

    private static final Pattern FORWARDING_HEADER = Pattern.compile("(?i)Forwarded|X-Forwarded-.*|X-Real-IP|Via");

    /** The longest name in DNS, with a final dot and a port. */
    private static final int MAX_HOST_LENGTH = 260;

    private static final int MAX_BASE_URL_LENGTH = 1_000;

    private static final Pattern ADDRESS_AND_PORT = Pattern.compile("(\\[.*]|[0-9.]+):[^:]*");

    private CallerAddress() {}

    /**
     * The client's IP address, which behind a trusted proxy is the one that the proxy reports. If that is no address,
     * the result is {@code unknown}, which lies in no network.
     */
    public static String ofClient(ApiRequest request) {
        String reported = request.trustsProxy() ? Forwarded.client(request) : null;
        if (reported == null) {
            return request.remoteHost();
        }
        Matcher withPort = ADDRESS_AND_PORT.matcher(reported);
        try {
            return InetAddress.ofLiteral(withPort.matches() ? withPort.group(1) : reported)
                    .getHostAddress();
        } catch (IllegalArgumentException _) {
            return "unknown";
        }
    }

    /**
     * Tells why a request must be refused if its address is too long. Lists repeat the address in every entry, so a
     * long one could exhaust the heap.
     *
     * @param pathPrefix the part of the path that the API appends to {@link #of} in its URLs; may be empty
     * @return a sentence for the caller, without a full stop; empty if the address is acceptable
     */
    public static Optional<String> lengthRefusal(ApiRequest request, String pathPrefix) {
        String host = request.header("Host");
        if (host != null && host.length() > MAX_HOST_LENGTH) {
            return Optional.of("The Host header must not be longer than " + MAX_HOST_LENGTH + " characters");
        }
        return of(request).length() + pathPrefix.length() > MAX_BASE_URL_LENGTH
                ? Optional.of("The base URL must not be longer than " + MAX_BASE_URL_LENGTH + " characters")
                : Optional.empty();
    }

    /**
     * Returns path and query as the caller wrote and signed them, with the prefix that a proxy says it has removed.
     */
    public static String target(ApiRequest request) {
        String prefix = request.trustsProxy() ? Forwarded.in(request).prefix() : null;
        String path = prefix == null ? request.path() : Forwarded.normalizedPrefix(prefix) + request.path();
        return request.query() == null ? path : path + "?" + request.query();
    }

    /**
     * Returns scheme, host and port as the caller wrote them, without a slash at the end.
     */
    public static String of(ApiRequest request) {
        String host = request.header("Host");
        if (host == null || host.isEmpty()) {
            host = request.localAddress();
        }
        Forwarded forwarded = request.trustsProxy() ? Forwarded.in(request) : Forwarded.NOTHING;
        return forwarded.base(request.isSecure() ? "https" : "http", host);
    }

    /**
     * Like {@link #of}, for a client that leaves the port out of {@code Host}. Adds the listening port if the client is
     * likely to have connected to it: the host is a loopback name, and there is no sign of a proxy, trusted or not.
     */
    public static String withListeningPort(ApiRequest request) {
        String base = of(request);
        String host = request.header("Host");
        String port = Integer.toString(request.localPort());
        boolean isDirect = host != null
                && LOOPBACK.matcher(host).matches()
                && request.headerNames().stream().noneMatch(FORWARDING_HEADER.asMatchPredicate());
        return isDirect && !Forwarded.isDefaultPort(base, port) ? base + ":" + port : base;
    }

    /**
     * The original request as proxies report it. Components are null if not reported.
     *
     * @param port used if the host includes no port
     */
    private record Forwarded(
            @Nullable String scheme,
            @Nullable String host,
            @Nullable String port,
            @Nullable String prefix) {

        static final Forwarded NOTHING = new Forwarded(null, null, null, null);

        /** Reads the standard header (RFC 7239) if present, else the older {@code X-Forwarded} headers. */
        static Forwarded in(ApiRequest request) {
            String prefix = first(request.header("X-Forwarded-Prefix"));
            String standard = first(request.header("Forwarded"));
            if (standard != null) {
                return new Forwarded(parameter(standard, "proto"), parameter(standard, "host"), null, prefix);
            }
            return new Forwarded(
                    first(request.header("X-Forwarded-Proto")),
                    first(request.header("X-Forwarded-Host")),
                    first(request.header("X-Forwarded-Port")),
                    prefix);
        }

        /** Most proxies append to the client's own {@code X-Forwarded-For}, and pass on its {@code Forwarded}. */
        static @Nullable String client(ApiRequest request) {
            String client = last(request.headers("X-Forwarded-For"));
            if (client != null) {
                return client;
            }
            String standard = last(request.headers("Forwarded"));
            return standard == null ? null : parameter(standard, "for");
        }

        String base(String ownScheme, String ownHost) {
            String base = (scheme == null ? ownScheme : scheme) + "://" + (host == null ? ownHost : host);
            if (port != null && !hasPort(base)) {
                base += isDefaultPort(base, port) ? "" : ":" + port;
            }
            return prefix == null || prefix.equals("/") ? base : base + normalizedPrefix(prefix);
        }

        private static boolean hasPort(String base) {
            return base.lastIndexOf(':') > Math.max(base.indexOf("://"), base.lastIndexOf(']'));
        }

        private static boolean isDefaultPort(String base, String port) {
            return port.equals(base.startsWith("https:") ? "443" : "80");
        }

        private static String normalizedPrefix(String prefix) {
            String slashed = prefix.startsWith("/") ? prefix : "/" + prefix;
            return slashed.endsWith("/") ? slashed.substring(0, slashed.length() - 1) : slashed;
        }

        /** Returns the first of the comma-separated values that several proxies have added. */
        private static @Nullable String first(@Nullable String values) {
            if (values == null || values.isBlank()) {
                return null;
            }
            int comma = values.indexOf(',');
            return (comma < 0 ? values : values.substring(0, comma)).trim();
        }

        /** Returns the value that the nearest proxy has added to the lines of a header. */
        private static @Nullable String last(List<String> lines) {
            String values = lines.isEmpty() ? "" : lines.getLast();
            return values.isBlank()
                    ? null
                    : values.substring(values.lastIndexOf(',') + 1).trim();
        }

        private static @Nullable String parameter(String element, String name) {
            for (String pair : element.split(";", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0 && pair.substring(0, equals).trim().equalsIgnoreCase(name)) {
                    String value = pair.substring(equals + 1).trim();
                    boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
                    return quoted ? value.substring(1, value.length() - 1) : value;
                }
            }
            return null;
        }
    }
}
