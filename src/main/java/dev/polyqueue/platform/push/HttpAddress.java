package dev.polyqueue.platform.push;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of an HTTP endpoint. The host may contain underscores, as Docker Compose service names do; {@link URI}
 * finds neither host nor port in such an address.
 *
 * @param port 1 to 65535, or -1 if the address has none
 */
public record HttpAddress(URI url, String host, int port) {

    /** Stands for a secret part of an address that is shown. */
    public static final String MASK = "****";

    private static final int MAX_PORT = 65_535;
    private static final Pattern PASSWORD = Pattern.compile("^(?i)(https?://[^:/?#]*:)[^/?#]*@");

    /**
     * Parses an address; empty if messages cannot be posted to it. An HTTPS host must not contain underscores, since no
     * certificate is issued for such a name.
     */
    public static Optional<HttpAddress> of(String address) {
        try {
            URI url = new URI(address);
            URI parseable = url.getHost() == null ? withoutUnderscores(url) : url;
            if (parseable == null || !isHttp(parseable)) {
                return Optional.empty();
            }
            String host = url.getHost() == null
                    ? hostAndPort(url).substring(0, parseable.getHost().length())
                    : url.getHost();
            return Optional.of(new HttpAddress(url, host, parseable.getPort()));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    private static @Nullable URI withoutUnderscores(URI url) throws URISyntaxException {
        boolean plainHttp = "http".equalsIgnoreCase(url.getScheme());
        return plainHttp && url.getRawAuthority() != null
                ? new URI("http://" + url.getRawAuthority().replace('_', 'x'))
                : null;
    }

    private static boolean isHttp(URI url) {
        boolean scheme = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
        return scheme && url.getHost() != null && url.getPort() <= MAX_PORT && url.getPort() != 0;
    }

    private static String hostAndPort(URI url) {
        return url.getRawAuthority().substring(url.getRawAuthority().indexOf('@') + 1);
    }

    /** Replaces the password in an endpoint's address with {@code ****}, so that the address can be logged or shown. */
    public static String withoutPassword(String address) {
        return PASSWORD.matcher(address).replaceFirst("$1" + MASK + "@");
    }

    /** Of a URL, only the scheme, host and port, because even a path can be a secret. Other addresses stay whole. */
    public static String withoutSecrets(String address) {
        return of(address)
                .map(url -> url.origin() + (url.target().length() > 1 ? "/" + MASK : ""))
                .orElseGet(() -> withoutPassword(address));
    }

    /** Whether the address has {@code user:password@} before the host. */
    public boolean hasUserInfo() {
        return url.getRawAuthority().contains("@");
    }

    /** The {@code Authorization} header for the address's user and password; empty if there are none. */
    Optional<String> basicAuthorization() {
        if (!hasUserInfo()) {
            return Optional.empty();
        }
        String userInfo = url.getAuthority().substring(0, url.getAuthority().lastIndexOf('@'));
        byte[] credentials = (userInfo.contains(":") ? userInfo : userInfo + ":").getBytes(StandardCharsets.UTF_8);
        return Optional.of("Basic " + Base64.getEncoder().encodeToString(credentials));
    }

    /**
     * Returns the address to request: adds the given path if there is none, and percent-encodes non-ASCII characters.
     */
    public HttpAddress withDefaultPath(String path) {
        String missing = url.getRawPath().isEmpty() ? path : "";
        URI whole = URI.create(url.getScheme() + "://" + url.getRawAuthority() + missing + target());
        return new HttpAddress(URI.create(whole.toASCIIString()), host, port);
    }

    /** Path and query, as on the request line. */
    public String target() {
        return url.getRawQuery() == null ? url.getRawPath() : url.getRawPath() + "?" + url.getRawQuery();
    }

    /** The scheme, host and port, such as {@code http://localhost:3001}. */
    public String origin() {
        return url.getScheme() + "://" + hostAndPort(url);
    }

    /**
     * The URL for an exported queue file: without the user information and the query string, which often holds a token.
     *
     * @param isSecured whether the server is. Its viewers can export, so it hides the path too
     */
    public String exported(boolean isSecured) {
        return isSecured ? withoutSecrets(url.toString()) : origin() + url.getRawPath();
    }
}
