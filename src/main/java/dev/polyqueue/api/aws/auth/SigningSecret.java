package dev.polyqueue.api.aws.auth;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/** The secret of an access key. Caches the signing keys derived from it for each day and region. */
public final class SigningSecret {

    private static final int MAX_DERIVED = 64;

    private final byte[] secret;
    private final LoadingCache<String, byte[]> derived = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_DERIVED)
            .build(this::derive);

    public SigningSecret(String secret) {
        this.secret = initialKey(secret);
    }

    /** Compares in constant time. */
    public boolean is(String text) {
        return MessageDigest.isEqual(initialKey(text), secret);
    }

    private static byte[] initialKey(String secret) {
        return ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Signs a text.
     *
     * @param scope {@code <yyyymmdd>/<region>/<service>/aws4_request}
     */
    byte[] sign(String scope, String text) {
        return hmac(derived.get(scope), text);
    }

    private byte[] derive(String scope) {
        byte[] key = secret;
        for (String part : scope.split("/", -1)) {
            key = hmac(key, part);
        }
        return key;
    }

    private static byte[] hmac(byte[] key, String text) {
        return new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key).hmac(text);
    }
}
