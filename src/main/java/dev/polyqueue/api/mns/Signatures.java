package dev.polyqueue.api.mns;

import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.web.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks signatures in the order of contract section 1.7 if there are access keys of callers; otherwise accepts every request.
 */
final class Signatures {

    private static final Duration MAX_SKEW = Duration.ofMinutes(15);

    private final Keys<String> keys;
    private final InstantSource clock;
    private final boolean clockSkewCheck;

    /** @param clockSkewCheck whether to refuse requests whose date is more than 15 minutes off */
    Signatures(Keys<String> keys, InstantSource clock, boolean clockSkewCheck) {
        this.keys = keys;
        this.clock = clock;
        this.clockSkewCheck = clockSkewCheck;
    }

    /**
     * @param resource the decoded parts of the path after the endpoint's prefix
     * @return the caller's key; null if requests need no signature
     * @throws MnsException if the signature is missing or invalid
     */
    @Nullable
    Key<String> check(ApiRequest request, List<String> resource, Query query) {
        if (!keys.areRequired()) {
            return null;
        }
        String parameters = request.query();
        return check(new SignedRequest(
                request.method(),
                request.path() + (parameters == null ? "" : "?" + parameters),
                resource,
                query,
                request.headerNames(),
                request::header,
                request.body()));
    }

    Key<String> check(SignedRequest request) {
        String header = request.header("Authorization");
        if (header.isEmpty()) {
            throw MnsErrors.missingAuthorization();
        }
        Authorization authorization = Authorization.parse(header);
        Duration skew = Duration.between(request.instant(), clock.instant());
        if (clockSkewCheck && skew.abs().compareTo(MAX_SKEW) > 0) {
            throw MnsErrors.timeExpired();
        }
        Key<String> key = keys.find(authorization.keyId());
        if (key == null) {
            throw MnsErrors.unknownAccessKey();
        }
        byte[] expected = authorization.sign(request, key.secret()).getBytes(StandardCharsets.UTF_8);
        if (!MessageDigest.isEqual(authorization.signature().getBytes(StandardCharsets.UTF_8), expected)) {
            throw MnsErrors.wrongSignature(authorization.stringToSign(request));
        }
        String contentMd5 = request.header("Content-MD5");
        if (!contentMd5.isEmpty()) {
            Digest.check(contentMd5, request.body());
        }
        return key;
    }

    /**
     * The parts of a request that a signature may cover.
     *
     * @param method such as {@code GET}
     * @param target path and query exactly as on the request line
     * @param resource the decoded parts of the path after the endpoint's prefix
     * @param query the parameters
     * @param headerNames names of all headers, as sent
     * @param headers returns the value of a header, or null; ignores the case of names
     * @param body empty for none
     */
    record SignedRequest(
            String method,
            String target,
            List<String> resource,
            Query query,
            List<String> headerNames,
            UnaryOperator<@Nullable String> headers,
            byte[] body) {

        /** The value of a header; empty if there is none. */
        String header(String name) {
            String value = headers.apply(name);
            return value == null ? "" : value;
        }

        /** The {@code Date} header, or {@code x-mns-date} from clients that cannot set it; empty if both are absent. */
        String date() {
            String date = header("Date");
            return date.isEmpty() ? header("x-mns-date") : date;
        }

        /** @throws MnsException if the date is missing or not like {@code Mon, 30 Nov 2026 17:04:56 GMT} */
        Instant instant() {
            if (date().isEmpty()) {
                throw MnsErrors.missingDate();
            }
            try {
                return DateTimeFormatter.RFC_1123_DATE_TIME.parse(date(), Instant::from);
            } catch (DateTimeParseException notADate) {
                throw MnsErrors.invalidDate();
            }
        }

        /** The {@code x-mns-} headers by lower-case name, sorted. */
        Map<String, String> mnsHeaders() {
            Map<String, String> selected = new TreeMap<>();
            for (String name : headerNames) {
                String lower = name.toLowerCase(Locale.ROOT);
                if (lower.startsWith("x-mns-")) {
                    selected.put(lower, header(name));
                }
            }
            return selected;
        }
    }
}
