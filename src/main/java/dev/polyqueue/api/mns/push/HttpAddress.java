package dev.polyqueue.api.mns.push;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The address of an HTTP endpoint. The host may contain underscores, as the service names of Docker Compose do;
 * {@link URI} finds neither host nor port in such an address.
 *
 * @param port 1 to 65535, or -1 if the address has none
 */
public record HttpAddress(URI url, String host, int port) {

    private static final int MAX_PORT = 65_535;

    /**
     * Parses an address; empty if messages cannot be posted to it. With TLS the host cannot contain underscores, since
     * no certificate is issued for such a name.
     */
    public static Optional<HttpAddress> of(String address) {
        try {
            URI url = new URI(address);
            URI parseable = url.getHost() == null ? withoutUnderscores(url) : url;
            if (parseable == null || !isHttp(parseable)) {
                return Optional.empty();
            }
            String host = url.getHost() == null
                    ? url.getRawAuthority().substring(0, parseable.getHost().length())
                    : url.getHost();
            return Optional.of(new HttpAddress(url, host, parseable.getPort()));
        } catch (URISyntaxException notAnAddress) {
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
        return scheme
                && url.getHost() != null
                && url.getUserInfo() == null
                && url.getPort() <= MAX_PORT
                && url.getPort() != 0;
    }

    /** Path and query, as on the request line. */
    public String target() {
        return url.getRawQuery() == null ? url.getRawPath() : url.getRawPath() + "?" + url.getRawQuery();
    }
}
