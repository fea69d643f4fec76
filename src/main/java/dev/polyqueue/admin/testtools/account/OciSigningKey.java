package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.platform.push.Rsa;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Base64;
import java.util.HexFormat;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * An RSA key for OCI's SDKs. The server generates it for the test clients, because Python's standard library cannot.
 */
record OciSigningKey(String pem, String fingerprint) {

    private static final int PEM_LINE_LENGTH = 64;

    static OciSigningKey generate() {
        try {
            KeyPair pair = Rsa.generateKeyPair();
            String base64 = Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'})
                    .encodeToString(pair.getPrivate().getEncoded());
            byte[] digest = DigestUtils.md5(pair.getPublic().getEncoded());
            return new OciSigningKey(
                    // OCI's SDKs log a warning unless the key ends with this label
                    "-----BEGIN PRIVATE KEY-----\n" + base64 + "\n-----END PRIVATE KEY-----\nOCI_API_KEY",
                    HexFormat.ofDelimiter(":").formatHex(digest));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot generate an RSA key", e);
        }
    }
}
