package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import org.springframework.util.DigestUtils;

/** The digests for message bodies and HTTP bodies. */
public final class Digest {

    private static final HexFormat UPPER = HexFormat.of().withUpperCase();

    private Digest() {}

    /** The digest of a message body as transmitted, in upper-case hexadecimal digits (contract section 3.1). */
    public static String of(byte[] body) {
        return UPPER.formatHex(DigestUtils.md5Digest(body));
    }

    /** The header {@code Content-MD5} as SDKs write it: Base64 of the digest's hexadecimal digits. */
    public static String contentMd5(byte[] body) {
        return Base64.getEncoder()
                .encodeToString(DigestUtils.md5DigestAsHex(body).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Compares {@code Content-MD5} with the body. Also accepts Base64 of the digest's bytes, which the documentation
     * specifies (contract section 1.4).
     *
     * @throws MnsException if the header matches in neither form
     */
    public static void check(String contentMd5, byte[] body) {
        if (!contentMd5.equals(contentMd5(body))
                && !contentMd5.equals(Base64.getEncoder().encodeToString(DigestUtils.md5Digest(body)))) {
            throw MnsErrors.invalidDigest();
        }
    }
}
