package dev.polyqueue.api.oci;

import dev.polyqueue.platform.web.PercentEncoding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The path of an OCI Queue request, still percent-encoded and split at the API version (contract section 1.1).
 *
 * @param prefix what a caller or proxy put before the version, without a trailing slash
 * @param rest what follows the version
 */
record OciPath(String prefix, String rest) {

    static final String VERSION = "/20210201";

    /** Returns null if the path is not one of OCI Queue. */
    static @Nullable OciPath of(String uri) {
        if (uri.equals(VERSION)) {
            return new OciPath("", "");
        }
        int at = uri.indexOf(VERSION + "/");
        if (at < 0) {
            return null;
        }
        String prefix = StringUtils.trimTrailingCharacter(uri.substring(0, at), '/');
        return new OciPath(prefix, uri.substring(at + VERSION.length() + 1));
    }

    /** The parts after the version, decoded once. A plus sign does not stand for a space. */
    List<String> segments() {
        List<String> segments = new ArrayList<>();
        for (String part : rest.split("/", -1)) {
            segments.add(decode(part, false));
        }
        return segments;
    }

    /** Decodes the parameters of a query string. If a name occurs several times, the first value counts. */
    static Map<String, String> parameters(@Nullable String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (query == null || query.isEmpty()) {
            return parameters;
        }
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            // Oracle's Python client encodes a space as a plus sign; its Node client encodes it as %20 and leaves plus
            // signs as they are.
            try {
                parameters.putIfAbsent(decode(name, true), decode(value, !value.contains("%20")));
            } catch (OciException malformed) {
                throw OciErrors.invalid("The query of the request is not properly encoded: " + pair);
            }
        }
        return parameters;
    }

    private static String decode(String text, boolean plusIsSpace) {
        return PercentEncoding.decode(plusIsSpace ? text.replace('+', ' ') : text, OciErrors::malformedPath);
    }
}
