package dev.polyqueue.api.aws.auth;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The secret of an access key. Caches the signing keys derived from it for each day and region. */
public final class SigningSecret {

    private static final String HMAC = "HmacSHA256";
    private static final int MAX_DERIVED = 64;

    private final SecretKeySpec secret;
    private final LoadingCache<String, SecretKeySpec> derived = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_DERIVED)
            .build(this::derive);

    public SigningSecret(String secret) {
        this.secret = new SecretKeySpec(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), HMAC);
    }

    /**
     * Signs a text.
     *
     * @param scope {@code <yyyymmdd>/<region>/<service>/aws4_request}
     */
    byte[] sign(String scope, String text) {
        return hmac(derived.get(scope), text);
    }

    private SecretKeySpec derive(String scope) {
        SecretKeySpec key = secret;
        for (String part : scope.split("/", -1)) {
            key = new SecretKeySpec(hmac(key, part), HMAC);
        }
        return key;
    }

    private static byte[] hmac(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException missingAlgorithm) {
            throw new IllegalStateException(missingAlgorithm);
        }
    }

    static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (GeneralSecurityException missingAlgorithm) {
            throw new IllegalStateException(missingAlgorithm);
        }
    }
}
