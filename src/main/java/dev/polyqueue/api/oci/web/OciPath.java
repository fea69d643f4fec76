package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.platform.http.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriUtils;

/**
 * The path of an OCI Queue request, still percent-encoded and split before the API version (contract section 1.1).
 *
 * @param prefix what a caller or proxy put before the version, without a trailing slash
 * @param operation the version and what follows it
 */
record OciPath(String prefix, String operation) {

    /** Splits a path; null if it is not an OCI Queue path. */
    static @Nullable OciPath of(String uri) {
        int at = uri.equals(OciHttp.VERSION) ? 0 : uri.indexOf(OciHttp.VERSION + "/");
        return at < 0
                ? null
                : new OciPath(StringUtils.trimTrailingCharacter(uri.substring(0, at), '/'), uri.substring(at));
    }

    /**
     * The operation's path in canonical encoding. Semicolons are encoded, because Spring would drop everything after
     * them.
     *
     * @throws OciException if it is not properly encoded UTF-8
     */
    String normalized() {
        if (operation.indexOf('%') < 0 && operation.indexOf(';') < 0) {
            return operation;
        }
        return Stream.of(operation.split("/", -1))
                .map(segment -> PercentEncoding.decode(segment, OciErrors::malformedPath))
                .map(segment -> UriUtils.encode(segment, StandardCharsets.UTF_8))
                .collect(Collectors.joining("/"));
    }

    /**
     * Decodes the parameters of a query string. If a name occurs several times, the first value counts.
     *
     * @throws OciException if it is not properly encoded UTF-8
     */
    static Map<String, String> parameters(@Nullable String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (query == null || query.isEmpty()) {
            return parameters;
        }
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            Supplier<OciException> malformed =
                    () -> OciErrors.invalid("The query of the request is not properly encoded: " + pair);
            // Oracle's Python client encodes a space as a plus sign; its Node client encodes it as %20 and leaves plus
            // signs as they are.
            parameters.putIfAbsent(
                    PercentEncoding.decode(name.replace('+', ' '), malformed),
                    PercentEncoding.decode(value.contains("%20") ? value : value.replace('+', ' '), malformed));
        }
        return parameters;
    }
}
