package dev.polyqueue.api.aws.auth;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.http.ApiRequest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The signature fields of a request, from the {@code Authorization} header or, if it is presigned, from its query
 * string.
 *
 * @param credential {@code <key id>/<yyyymmdd>/<region>/<service>/aws4_request}
 * @param timestamp the signing time, such as {@code 20261130T170456Z}
 * @param expires how long a presigned request is valid, in seconds; null if the request does not say
 */
record Authorization(
        String credential,
        List<String> signedHeaders,
        String signature,
        String timestamp,
        @Nullable String expires) {

    static final String ALGORITHM = "AWS4-HMAC-SHA256";

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String VERSION_4 = "AWS4-";
    private static final String PRESIGNED = "X-Amz-Algorithm=";
    private static final String OLD_PRESIGNED = "SignatureVersion=2";

    /** @throws AwsException if the signature is missing or incomplete */
    static Authorization of(ApiRequest request) {
        // The query comes first, or a presigned URL's signature could be repeated in a header, which has no expiry
        Map<String, String> parameters = signatureParameters(request.query());
        if (parameters.containsKey("X-Amz-Algorithm")) {
            return ofQuery(parameters);
        }
        String header = request.header("Authorization");
        if (header != null && header.startsWith(VERSION_4)) {
            return ofHeader(header, request);
        }
        throw AwsError.MISSING_AUTHENTICATION_TOKEN.exception();
    }

    static boolean isVersion2(ApiRequest request) {
        String header = request.header("Authorization");
        String query = request.query();
        return query != null
                && query.contains(OLD_PRESIGNED)
                && !query.contains(PRESIGNED)
                && (header == null || !header.startsWith(VERSION_4));
    }

    private static Authorization ofHeader(String header, ApiRequest request) {
        int space = header.indexOf(' ');
        checkAlgorithm(space < 0 ? header : header.substring(0, space));
        Map<String, String> parts = new HashMap<>(4);
        for (String part : header.substring(space + 1).split(",")) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parts.put(
                        part.substring(0, equals).strip(),
                        part.substring(equals + 1).strip());
            }
        }
        String date = date(request);
        List<String> missing = new ArrayList<>(0);
        for (String name : List.of("Credential", "Signature", "SignedHeaders")) {
            if (!parts.containsKey(name)) {
                missing.add("Authorization header requires '" + name + "' parameter.");
            }
        }
        if (date == null) {
            missing.add("Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' header.");
        }
        return of(parts, "", date, null, missing);
    }

    private static @Nullable String date(ApiRequest request) {
        String date = request.header("X-Amz-Date");
        if (date != null) {
            return date;
        }
        String standard = request.header("Date");
        try {
            return standard == null
                    ? null
                    : TIMESTAMP.format(DateTimeFormatter.RFC_1123_DATE_TIME.parse(standard, Instant::from));
        } catch (DateTimeException _) {
            return standard;
        }
    }

    /** Decodes the names as the signature does. Otherwise, encoding a letter of {@code X-Amz-Expires} would hide it. */
    private static Map<String, String> signatureParameters(@Nullable String query) {
        if (query == null) {
            return Map.of();
        }
        Map<String, String> parameters = new HashMap<>();
        for (String pair : query.split("&")) {
            int equals = pair.indexOf('=');
            String name = CanonicalRequest.decode(equals < 0 ? pair : pair.substring(0, equals));
            if (name.startsWith("X-Amz-")) {
                parameters.put(name, CanonicalRequest.decode(equals < 0 ? "" : pair.substring(equals + 1)));
            }
        }
        return parameters;
    }

    private static Authorization ofQuery(Map<String, String> parameters) {
        checkAlgorithm(parameters.getOrDefault("X-Amz-Algorithm", ""));
        List<String> missing = new ArrayList<>(0);
        for (String name : List.of("Credential", "Signature", "SignedHeaders", "Date")) {
            if (!parameters.containsKey("X-Amz-" + name)) {
                missing.add("AWS query-string parameters must include 'X-Amz-" + name + "'.");
            }
        }
        return of(parameters, "X-Amz-", parameters.get("X-Amz-Date"), parameters.get("X-Amz-Expires"), missing);
    }

    private static Authorization of(
            Map<String, String> parts,
            String prefix,
            @Nullable String date,
            @Nullable String expires,
            List<String> missing) {
        String credential = parts.get(prefix + "Credential");
        String headers = parts.get(prefix + "SignedHeaders");
        String signature = parts.get(prefix + "Signature");
        if (credential == null || headers == null || signature == null || date == null || !missing.isEmpty()) {
            throw AwsError.INCOMPLETE_SIGNATURE.exception(String.join(" ", missing));
        }
        // Without distinct(), each repeated name would copy its header's value into the canonical request again
        List<String> names = Stream.of(headers.toLowerCase(Locale.ROOT).split(";"))
                .distinct()
                .toList();
        return new Authorization(credential, names, signature, date, expires);
    }

    private static void checkAlgorithm(String algorithm) {
        if (!algorithm.equals(ALGORITHM)) {
            throw AwsError.INCOMPLETE_SIGNATURE.exception(
                    "Unsupported AWS 'algorithm': '" + algorithm + "' (only " + ALGORITHM + " for now).");
        }
    }

    /** @throws AwsException if the timestamp is malformed */
    Instant instant() {
        try {
            return TIMESTAMP.parse(timestamp, Instant::from);
        } catch (DateTimeException _) {
            throw AwsError.INCOMPLETE_SIGNATURE.exception("Date must be in ISO-8601 'basic format'. Got '" + timestamp
                    + "'. See http://en.wikipedia.org/wiki/ISO_8601");
        }
    }

    static String text(Instant time) {
        return TIMESTAMP.format(time);
    }
}
