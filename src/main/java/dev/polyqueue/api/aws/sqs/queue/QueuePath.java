package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.sqs.UrlStyle;
import dev.polyqueue.engine.queue.QueueKey;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Parses queue URLs and their paths, and builds the URLs that the server returns (contract section 1.8). Some clients
 * send a queue URL as a parameter and others send the request to it, so both are read here. Only the end of the path
 * matters: {@code /queue/<region>/<account>/<name>}, {@code /<account>/<name>} or {@code /<name>}.
 *
 * @param account null for the caller's account, also if the path has a word in its place, as some emulators' URLs do
 * @param region null if the path names no region
 */
public record QueuePath(@Nullable String account, @Nullable String region, String name) {

    /**
     * LocalStack's developer endpoint. {@code /<region>/<account>/<name>} can follow it, instead of a {@code QueueUrl}.
     */
    public static final String PEEK_ENDPOINT = "/_aws/sqs/messages";

    private static final String BEFORE_REGION = "queue";
    private static final String SCHEME_END = "://";

    /** No request can be sent to a longer URL, so it names no queue. */
    private static final int MAX_URL_CHARS = 64 * 1024;

    /** Matches a host that is an IP address, and so cannot have subdomains. */
    private static final Pattern IP_ADDRESS = Pattern.compile("\\[|[0-9.]*([:/]|$)");

    /**
     * Reads a URL or its path. Repeated slashes and percent-encoding do not matter.
     *
     * @return null if there is no path
     */
    public static @Nullable QueuePath of(String url) {
        if (url.length() > MAX_URL_CHARS) { // not split, because it can have millions of parts
            return new QueuePath(null, null, url);
        }
        String[] parts = StringUtils.tokenizeToStringArray(withoutHost(decoded(url)), "/", false, true);
        int last = parts.length - 1;
        if (last < 0) {
            return null;
        }
        if (last == 0 || !AwsSettings.isAccount(parts[last - 1])) {
            return new QueuePath(null, null, parts[last]);
        }
        boolean hasRegion = last >= 3 && parts[last - 3].equals(BEFORE_REGION);
        return new QueuePath(parts[last - 1], hasRegion ? parts[last - 2] : null, parts[last]);
    }

    /**
     * Reads the path of a request.
     *
     * @param prefix the path prefix that a proxy may have left in the path, or empty
     * @return null if there is no path below the prefix
     */
    public static @Nullable QueuePath below(String prefix, String path) {
        return StringUtils.trimTrailingCharacter(path, '/').equals(prefix) ? null : of(path);
    }

    private static String withoutHost(String url) {
        int scheme = url.indexOf(SCHEME_END);
        int path = scheme < 0 ? 0 : url.indexOf('/', scheme + SCHEME_END.length());
        return path < 0 ? "" : url.substring(path);
    }

    /** URL-decodes a text. Returns malformed text unchanged, because it names no queue anyway. */
    private static String decoded(String url) {
        try {
            return StringUtils.uriDecode(url, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return url;
        }
    }

    /** The region in {@code sqs.<region>.host} or {@code <region>.queue.host}, or null if the host names no region. */
    public static @Nullable String regionOfHost(String host) {
        int firstDot = host.indexOf('.');
        int secondDot = host.indexOf('.', firstDot + 1);
        if (firstDot < 0 || secondDot < 0) {
            return null;
        }
        String firstLabel = host.substring(0, firstDot);
        String secondLabel = host.substring(firstDot + 1, secondDot);
        String region = firstLabel.equals("sqs") ? secondLabel : secondLabel.equals("queue") ? firstLabel : "";
        return isRegion(region) ? region : null;
    }

    /** The region in the host of a queue URL, or null if the host names no region. */
    static @Nullable String regionOfUrl(String url) {
        int scheme = url.indexOf(SCHEME_END);
        int end = scheme < 0 ? -1 : url.indexOf('/', scheme + SCHEME_END.length());
        return end < 0 ? null : regionOfHost(url.substring(scheme + SCHEME_END.length(), end));
    }

    /** Whether a part of a host name looks like a region, as {@code eu-west-1} does and {@code example} does not. */
    private static boolean isRegion(String label) {
        return AwsSettings.isRegion(label)
                && label.indexOf('-') > 0
                && Character.isDigit(label.charAt(label.length() - 1));
    }

    /**
     * Builds a queue URL that the caller can reach, since clients connect to the host in it.
     *
     * @param base the server's URL, without a trailing slash
     */
    static String url(UrlStyle style, String base, QueueKey key) {
        String path = "/" + key.account() + "/" + key.name();
        return switch (style) {
            case PATH -> base + path;
            case REGION -> base + "/queue/" + key.region() + path;
            case DOMAIN -> inDomain(base, "sqs." + key.region() + ".") + path;
        };
    }

    private static String inDomain(String base, String subdomain) {
        int host = base.indexOf("://") + 3;
        String name = base.substring(host);
        return name.startsWith(subdomain) || IP_ADDRESS.matcher(name).lookingAt()
                ? base
                : base.substring(0, host) + subdomain + name;
    }
}
