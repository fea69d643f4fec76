package dev.polyqueue.api.aws.auth;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks the signatures of requests, in the order in which the service does. */
public final class SignatureVerifier {

    private static final Duration MAX_SKEW = Duration.ofMinutes(15);
    private static final int MAX_EXPIRES_SECONDS = 7 * 24 * 3600;
    private static final int CREDENTIAL_PARTS = 5;
    private static final String TERMINATOR = "aws4_request";
    private static final String HOST = "host";
    /** The header that names the action in the JSON protocol. */
    private static final String TARGET = "x-amz-target";

    private final String service;
    private final KeyRing<SigningSecret> keys;
    private final InstantSource clock;
    private final Function<ApiRequest, String> publicUrl;

    /**
     * @param service the name for which requests must be signed, such as {@code sqs}
     * @param publicUrl returns the URL at which a client reached the server, without a trailing slash. Clients sign
     *     that URL, but a proxy may change the request's host and path
     */
    public SignatureVerifier(
            String service, KeyRing<SigningSecret> keys, InstantSource clock, Function<ApiRequest, String> publicUrl) {
        this.service = service;
        this.keys = keys;
        this.clock = clock;
        this.publicUrl = publicUrl;
    }

    /** Whether a request has only a version 2 signature, which {@link #verify} treats as missing. */
    public static boolean hasOldSignature(ApiRequest request) {
        return Authorization.isVersion2(request);
    }

    /**
     * The ID of the key that a request names; null if its credential is malformed.
     *
     * @throws AwsException if the signature is missing or incomplete
     */
    public static @Nullable String claimedKeyId(ApiRequest request) {
        String[] credential = Authorization.of(request).credential().split("/", -1);
        return credential.length == CREDENTIAL_PARTS ? credential[0] : null;
    }

    /** @throws AwsException if the signature is missing or invalid */
    public Signer verify(ApiRequest request) {
        Authorization authorization = Authorization.of(request);
        Instant now = clock.instant();
        checkTime(authorization, now);
        checkSigned(HOST, authorization);
        if (request.header(TARGET) != null) {
            checkSigned(TARGET, authorization);
        }
        String[] credential = authorization.credential().split("/", -1);
        if (credential.length != CREDENTIAL_PARTS) {
            throw AwsError.INCOMPLETE_SIGNATURE.exception("Credential must have exactly 5 slash-delimited elements, "
                    + "e.g. keyid/date/region/service/term, got '" + authorization.credential() + "'");
        }
        checkScope(credential, authorization.timestamp());
        Key<SigningSecret> key = keys.find(credential[0]);
        if (key == null) {
            throw AwsError.UNKNOWN_ACCESS_KEY.exception();
        }
        String scope = authorization.credential().substring(credential[0].length() + 1);
        checkSignature(request, authorization, scope, key.secret());
        return new Signer(key, credential[2], now);
    }

    private static void checkTime(Authorization authorization, Instant now) {
        Instant signed = authorization.instant();
        Duration valid = authorization.expires() == null ? MAX_SKEW : expires(authorization.expires());
        if (signed.isAfter(now.plus(MAX_SKEW))) {
            throw AwsError.INVALID_SIGNATURE.exception("Signature not yet current: " + authorization.timestamp()
                    + " is still later than " + Authorization.text(now.plus(MAX_SKEW)) + " (" + Authorization.text(now)
                    + " + 15 min.)");
        }
        if (signed.plus(valid).isBefore(now)) {
            String allowance = authorization.expires() == null ? "15 min." : valid.toSeconds() + " sec.";
            throw AwsError.INVALID_SIGNATURE.exception("Signature expired: " + authorization.timestamp()
                    + " is now earlier than " + Authorization.text(now.minus(valid)) + " (" + Authorization.text(now)
                    + " - " + allowance + ")");
        }
    }

    private static Duration expires(String seconds) {
        boolean isNumber =
                seconds.length() <= 6 && !seconds.isEmpty() && seconds.chars().allMatch(c -> c >= '0' && c <= '9');
        int value = isNumber ? Integer.parseInt(seconds) : 0;
        if (value < 1 || value > MAX_EXPIRES_SECONDS) {
            throw AwsError.INCOMPLETE_SIGNATURE.exception(
                    "X-Amz-Expires must be a number of seconds from 1 to " + MAX_EXPIRES_SECONDS + ".");
        }
        return Duration.ofSeconds(value);
    }

    private static void checkSigned(String header, Authorization authorization) {
        if (!authorization.signedHeaders().contains(header)) {
            throw AwsError.INVALID_SIGNATURE.exception("'" + (header.equals(HOST) ? "Host" : "X-Amz-Target")
                    + "' must be a 'SignedHeader' in the AWS Authorization.");
        }
    }

    private void checkScope(String[] credential, String timestamp) {
        List<String> wrong = new ArrayList<>(0);
        if (!credential[3].equals(service)) {
            wrong.add("Credential should be scoped to correct service: '" + service + "'.");
        }
        if (!credential[4].equals(TERMINATOR)) {
            wrong.add("Credential should be scoped with a valid terminator: '" + TERMINATOR + "', not '" + credential[4]
                    + "'.");
        }
        if (!timestamp.startsWith(credential[1]) || credential[1].length() != 8) {
            wrong.add("Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from HTTP: '"
                    + credential[1] + "' != '" + timestamp.substring(0, 8) + "', from '" + timestamp + "'.");
        }
        if (!wrong.isEmpty()) {
            throw AwsError.INVALID_SIGNATURE.exception(String.join(" ", wrong));
        }
    }

    private void checkSignature(ApiRequest request, Authorization authorization, String scope, SigningSecret secret) {
        CanonicalRequest received = new CanonicalRequest(
                request.method(),
                request.path(),
                request.query(),
                authorization.signedHeaders(),
                request::headers,
                request.bodySha256());
        String canonical = received.text();
        String toSign = CanonicalRequest.stringToSign(canonical, authorization.timestamp(), scope);
        if (!isSame(authorization.signature(), secret.sign(scope, toSign))
                && !isSignedForPublicUrl(request, received, authorization, scope, secret)) {
            throw AwsError.SIGNATURE_DOES_NOT_MATCH.exception(canonical, toSign);
        }
    }

    /** Whether the signature is valid for the URL that the client has used, before a proxy changed it. */
    private boolean isSignedForPublicUrl(
            ApiRequest request,
            CanonicalRequest received,
            Authorization authorization,
            String scope,
            SigningSecret secret) {
        String url = publicUrl.apply(request);
        int host = url.indexOf("://") + 3;
        int slash = url.indexOf('/', host);
        String prefix = slash < 0 ? "" : url.substring(slash);
        List<String> publicHost = List.of(url.substring(host, slash < 0 ? url.length() : slash));
        if (prefix.isEmpty() && publicHost.equals(request.headers(HOST))) {
            return false;
        }
        for (String path : publicPaths(prefix, received.path())) {
            CanonicalRequest sent = new CanonicalRequest(
                    received.method(),
                    path,
                    received.query(),
                    received.signedHeaders(),
                    name -> name.equals(HOST) ? publicHost : request.headers(name),
                    received.bodySha256());
            String toSign = CanonicalRequest.stringToSign(sent.text(), authorization.timestamp(), scope);
            if (isSame(authorization.signature(), secret.sign(scope, toSign))) {
                return true;
            }
        }
        return false;
    }

    /** The paths that the client may have signed. Clients differ in whether they append a slash to the server's URL. */
    private static List<String> publicPaths(String prefix, String path) {
        if (prefix.isEmpty() || path.equals(prefix) || path.startsWith(prefix + "/")) {
            return List.of(path);
        }
        return path.length() <= 1 ? List.of(prefix + "/", prefix) : List.of(prefix + path);
    }

    /** Compares in constant time. */
    private static boolean isSame(String given, byte[] expected) {
        return MessageDigest.isEqual(
                given.getBytes(StandardCharsets.UTF_8),
                HexFormat.of().formatHex(expected).getBytes(StandardCharsets.US_ASCII));
    }
}
