package dev.polyqueue.api.oci.conformance;

import com.oracle.bmc.ClientConfiguration;
import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.StringPrivateKeySupplier;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.retrier.RetryConfiguration;
import com.oracle.bmc.util.CircuitBreakerUtils;
import dev.polyqueue.testing.Patience;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * Oracle's SDK clients, configured as users configure them for a server of their own. Retries and circuit breakers are
 * off, so that tests see each error.
 */
public final class Clients {

    private static final KeyPair KEYS = newKeys();

    /** A private key as a user would have it in a file. */
    public static final String KEY = pem("PRIVATE KEY", KEYS.getPrivate());

    /** The matching public key, as a user would configure it on the server. */
    public static final String PUBLIC_KEY = pem("PUBLIC KEY", KEYS.getPublic());

    private static final SimpleAuthenticationDetailsProvider CALLER = caller("ocid1.tenancy.oc1..tests");

    private static final ClientConfiguration ONCE = ClientConfiguration.builder()
            .connectionTimeoutMillis(Patience.MILLIS)
            .readTimeoutMillis(Patience.MILLIS)
            .retryConfiguration(RetryConfiguration.NO_RETRY_CONFIGURATION)
            .circuitBreakerConfiguration(CircuitBreakerUtils.getNoCircuitBreakerConfiguration())
            .build();

    private Clients() {}

    /** Credentials whose key no server knows unless a test configures it. */
    public static SimpleAuthenticationDetailsProvider caller() {
        return CALLER;
    }

    /** Credentials of a tenancy. The ID of their key is {@code <tenancy>/ocid1.user.oc1..tests/00:00}. */
    public static SimpleAuthenticationDetailsProvider caller(String tenancy) {
        return SimpleAuthenticationDetailsProvider.builder()
                .tenantId(tenancy)
                .userId("ocid1.user.oc1..tests")
                .fingerprint("00:00")
                .privateKeySupplier(new StringPrivateKeySupplier(KEY))
                .build();
    }

    /** A client of the control plane. */
    public static QueueAdminClient admin(String url) {
        return admin(url, CALLER);
    }

    /** A client of the data plane. */
    public static QueueClient data(String url) {
        return data(url, CALLER);
    }

    public static QueueClient data(String url, BasicAuthenticationDetailsProvider caller) {
        return QueueClient.builder().configuration(ONCE).endpoint(url).build(caller);
    }

    public static QueueAdminClient admin(String url, BasicAuthenticationDetailsProvider caller) {
        return QueueAdminClient.builder().configuration(ONCE).endpoint(url).build(caller);
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
            rsa.initialize(1024); // the SDK signs every request, which takes six times as long with 2048 bits
            return rsa.generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String pem(String kind, Key key) {
        return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(key.getEncoded())
                + "\n-----END " + kind + "-----\n";
    }
}
