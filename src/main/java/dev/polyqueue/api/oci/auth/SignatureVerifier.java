package dev.polyqueue.api.oci.auth;

import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/** Checks the signatures of requests (contract section 1.5, strict mode). */
public final class SignatureVerifier {

    private static final Duration TOLERANCE = Duration.ofMinutes(5);
    private static final String REQUEST_TARGET = "(request-target)";
    private static final String DATE = "date";
    private static final String X_DATE = "x-date";
    private static final String DIGEST = "x-content-sha256";
    private static final List<String> ALWAYS_SIGNED = List.of(REQUEST_TARGET, "host");
    private static final List<String> SIGNED_WITH_A_BODY = List.of("content-length", "content-type", DIGEST);

    private final KeyRing<PublicKey> keys;
    private final InstantSource clock;

    public SignatureVerifier(KeyRing<PublicKey> keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /**
     * The parts of a request that a signature may cover.
     *
     * @param method such as {@code GET}
     * @param target path and query exactly as on the request line
     * @param headers returns the value of a header, or null; must ignore the case of names
     * @param body as sent; empty for none
     */
    public record SignedRequest(
            String method, String target, Function<String, @Nullable String> headers, byte[] body) {}

    /** The ID of the key that an {@code Authorization} header names; null if it is missing or malformed. */
    public static @Nullable String claimedKeyId(@Nullable String header) {
        try {
            return Authorization.parse(header).keyId();
        } catch (NotAuthenticatedException _) {
            return null;
        }
    }

    /**
     * Verifies a request.
     *
     * @return the key of the caller
     */
    public Key<PublicKey> verify(SignedRequest request) throws NotAuthenticatedException {
        Authorization authorization = Authorization.parse(request.headers.apply("authorization"));
        Key<PublicKey> key = keys.find(authorization.keyId());
        if (key == null) {
            throw new NotAuthenticatedException("Unknown keyId " + authorization.keyId());
        }
        checkCoverage(authorization.headers(), request);
        checkDate(authorization.headers(), request);
        checkDigest(authorization.headers(), request);
        checkSignature(authorization, key.secret(), request);
        return key;
    }

    /** Requires all relevant headers to be signed, because anybody could have changed the others. */
    private static void checkCoverage(List<String> signed, SignedRequest request) throws NotAuthenticatedException {
        List<String> missing = new ArrayList<>(ALWAYS_SIGNED);
        if (request.body().length > 0) {
            missing.addAll(SIGNED_WITH_A_BODY);
        }
        missing.removeAll(signed);
        if (!signed.contains(DATE) && !signed.contains(X_DATE)) {
            missing.add("date or x-date");
        }
        if (!missing.isEmpty()) {
            throw new NotAuthenticatedException("The signature must cover " + String.join(", ", missing));
        }
    }

    private void checkDate(List<String> signed, SignedRequest request) throws NotAuthenticatedException {
        String name = signed.contains(X_DATE) ? X_DATE : DATE;
        String text = value(name, request);
        Duration difference = Duration.between(instant(name, text), clock.instant());
        if (difference.abs().compareTo(TOLERANCE) > 0) {
            throw new NotAuthenticatedException("The header " + name + " differs from the server's time "
                    + clock.instant() + " by more than " + TOLERANCE.toMinutes() + " minutes: " + text);
        }
    }

    private static Instant instant(String name, String text) throws NotAuthenticatedException {
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
        } catch (DateTimeParseException _) {
            throw new NotAuthenticatedException(
                    "The header " + name + " is not a date like Tue, 01 Dec 2026 00:00:00 GMT: " + text);
        }
    }

    private static void checkDigest(List<String> signed, SignedRequest request) throws NotAuthenticatedException {
        if (!signed.contains(DIGEST)) {
            return;
        }
        String claimed = value(DIGEST, request);
        String actual = Base64.getEncoder().encodeToString(DigestUtils.sha256(request.body()));
        if (!claimed.equals(actual)) {
            throw new NotAuthenticatedException("The header " + DIGEST + " is " + claimed + ", but the SHA-256 of the "
                    + request.body().length + " bytes of the body is " + actual);
        }
    }

    private static void checkSignature(Authorization authorization, PublicKey key, SignedRequest request)
            throws NotAuthenticatedException {
        String signingString = signingString(authorization.headers(), request);
        if (!isSignature(authorization.signature(), key, signingString)) {
            throw new NotAuthenticatedException("The signature does not match the key " + authorization.keyId()
                    + " and the signed headers " + String.join(" ", authorization.headers())
                    + ". The string to sign is:\n" + signingString);
        }
    }

    private static String signingString(List<String> signed, SignedRequest request) throws NotAuthenticatedException {
        List<String> lines = new ArrayList<>(signed.size());
        for (String name : signed) {
            lines.add(name + ": " + value(name, request));
        }
        return String.join("\n", lines);
    }

    private static String value(String name, SignedRequest request) throws NotAuthenticatedException {
        String value = name.equals(REQUEST_TARGET)
                ? request.method.toLowerCase(Locale.ROOT) + " " + request.target
                : request.headers.apply(name);
        if (value == null) {
            throw new NotAuthenticatedException(
                    "The header " + name + " is listed as signed, but missing in the request");
        }
        return value;
    }

    private static boolean isSignature(byte[] signature, PublicKey key, String signingString) {
        try {
            Signature rsa = Signature.getInstance("SHA256withRSA");
            rsa.initVerify(key);
            rsa.update(signingString.getBytes(StandardCharsets.UTF_8));
            return rsa.verify(signature);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
