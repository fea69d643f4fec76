package dev.polyqueue.platform.push;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Generates the server's own RSA keys, and signs with them.
 *
 * <p>Servers for tests run only Java's quick compiler, which makes the JDK's RSA several times slower. They use Amazon
 * Corretto Crypto Provider instead, if the jar has it and its native library loads. It is never registered, so TLS and
 * the verification of requests always use the JDK.
 */
public final class Rsa {

    /** As in SNS and OCI; MNS uses 512. */
    static final int KEY_BITS = 2_048;

    private static final Logger log = LoggerFactory.getLogger(Rsa.class);
    private static final String LIBRARY = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
    private static final int OPTIMIZING_COMPILER = 4;

    /** Null for the JDK. Java initializes this class when it is first used. */
    private static final @Nullable Provider PROVIDER = loadLibrary();

    private Rsa() {}

    /** Returns once the library has been loaded or given up, by this thread or another. */
    static void awaitLibrary() {
        // Java lets no call begin before the class is initialized
    }

    /** Blocks for up to a few seconds. */
    public static KeyPair generateKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator =
                PROVIDER == null ? KeyPairGenerator.getInstance("RSA") : KeyPairGenerator.getInstance("RSA", PROVIDER);
        generator.initialize(KEY_BITS);
        return generator.generateKeyPair();
    }

    /** Converts a key to the provider's own form, which it would otherwise do for each signature. */
    static PrivateKey translate(PrivateKey key) throws GeneralSecurityException {
        return PROVIDER == null
                ? key
                : (PrivateKey) KeyFactory.getInstance("RSA", PROVIDER).translateKey(key);
    }

    static Signature signature(String algorithm) throws GeneralSecurityException {
        return PROVIDER == null ? Signature.getInstance(algorithm) : Signature.getInstance(algorithm, PROVIDER);
    }

    /** Uses reflection, because there is no such library for some platforms. */
    private static @Nullable Provider loadLibrary() {
        try {
            boolean hasOnlyQuickCompiler = Integer.parseInt(vmOption("TieredStopAtLevel")) < OPTIMIZING_COMPILER;
            if (!hasOnlyQuickCompiler) {
                return null;
            }
            Class<?> type = Class.forName(LIBRARY);
            Provider provider = (Provider) type.getField("INSTANCE").get(null);
            if (type.getMethod("getLoadingError").invoke(provider) instanceof Throwable failure) {
                throw new IllegalStateException(failure);
            }
            return provider;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            log.debug("Signing with the JDK, because Amazon Corretto Crypto Provider cannot be loaded", e);
            return null;
        }
    }

    private static String vmOption(String name) {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption(name)
                .getValue();
    }
}
