package dev.polyqueue.platform.push;

import dev.polyqueue.engine.secret.ClusterSecretService;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Signs pushed messages with a key that is shared by all servers on a database and survives restarts. */
public final class SigningKey {

    private static final String SECRET = "push-key-2048";
    private static final String ALIAS = "push";
    private static final char[] NO_PASSWORD = {};
    private static final int SERIAL_BITS = 120;
    private static final Duration VALIDITY = Duration.ofDays(36_500);
    private static final Base64.Encoder PEM_ENCODER = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private final PrivateKey key;
    private final byte[] macKey;
    private final SigningCertificate certificate;

    private SigningKey(PrivateKey key, Certificate certificate) throws GeneralSecurityException {
        this.key = Rsa.translate(key);
        byte[] exponent = ((RSAPrivateKey) key).getPrivateExponent().toByteArray();
        this.macKey = DigestUtils.sha256(exponent);
        this.certificate = new SigningCertificate("-----BEGIN CERTIFICATE-----\n"
                + PEM_ENCODER.encodeToString(certificate.getEncoded()) + "\n-----END CERTIFICATE-----\n");
    }

    /** Reads the shared key from the database, or generates it if there is none. Blocks. */
    static SigningKey of(ClusterSecretService secrets) {
        byte[] stored = secrets.getOrCreate(SECRET, SigningKey::generate);
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(stored), NO_PASSWORD);
            return new SigningKey((PrivateKey) store.getKey(ALIAS, NO_PASSWORD), store.getCertificate(ALIAS));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Cannot read the key that signs pushes to HTTP endpoints", e);
        }
    }

    public SigningCertificate certificate() {
        return certificate;
    }

    /**
     * Signs a text's UTF-8 bytes and returns the signature in Base64.
     *
     * @param algorithm {@code SHA1withRSA} or {@code SHA256withRSA}
     */
    public String sign(String algorithm, String text) {
        try {
            Signature signature = Rsa.signature(algorithm);
            signature.initSign(key);
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A text's authentication code, in hexadecimal. Only the servers can compute it, and it is quick. */
    public String mac(String text) {
        return new HmacUtils(HmacAlgorithms.HMAC_SHA_256, macKey).hmacHex(text);
    }

    private static byte[] generate() {
        try {
            KeyPair pair = Rsa.generateKeyPair();
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, NO_PASSWORD);
            store.setKeyEntry(ALIAS, pair.getPrivate(), NO_PASSWORD, new Certificate[] {certify(pair)});
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            store.store(bytes, NO_PASSWORD);
            return bytes.toByteArray();
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("Cannot create the key that signs pushes to HTTP endpoints", e);
        }
    }

    /** Creates a certificate that is valid from 1970 to 2069, so that tests can set the clock. */
    private static Certificate certify(KeyPair pair) throws GeneralSecurityException, OperatorCreationException {
        X500Name name = new X500Name("CN=Polyqueue push");
        Date from = new Date(0);
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name,
                new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0),
                from,
                new Date(VALIDITY.toMillis()),
                name,
                pair.getPublic());
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate())));
    }
}
