package dev.polyqueue.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for localhost. */
public final class TestCertificate {

    private static final String ALIAS = "own";
    private static final char[] PASSWORD = "password".toCharArray();

    public final Certificate certificate;
    private final Path file;
    private final KeyStore store;

    private TestCertificate(Path file) throws GeneralSecurityException, IOException {
        this.file = file;
        this.store = KeyStore.getInstance(file.toFile(), PASSWORD);
        this.certificate = store.getCertificate(ALIAS);
    }

    /** @param algorithm of its key, such as {@code RSA} */
    public static TestCertificate create(Path directory, String algorithm) throws Exception {
        Path file = directory.resolve(algorithm + System.nanoTime() + ".p12");
        Process keytool = TestEnvironment.process(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-alias",
                        ALIAS,
                        "-keyalg",
                        algorithm,
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "san=dns:localhost",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .redirectErrorStream(true)
                .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException(output);
        }
        return new TestCertificate(file);
    }

    /** Writes the certificate and its key as PEM files. */
    public void write(Path certificateFile, Path keyFile) throws Exception {
        Files.writeString(
                keyFile, pem("PRIVATE KEY", store.getKey(ALIAS, PASSWORD).getEncoded()));
        Files.writeString(certificateFile, pem("CERTIFICATE", certificate.getEncoded()));
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    /** Trusts servers with this certificate. */
    public TrustManager[] trust() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    /** Options for a JVM that trusts only this certificate. */
    public String[] trustStoreOptions() {
        return new String[] {
            "-Djavax.net.ssl.trustStore=" + file, "-Djavax.net.ssl.trustStorePassword=" + new String(PASSWORD)
        };
    }

    /** For servers that show this certificate. */
    public SSLContext server() throws GeneralSecurityException {
        return clientOf(this);
    }

    /** For clients that trust a server and show this certificate. */
    public SSLContext clientOf(TestCertificate server) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), server.trust(), null);
        return context;
    }

    /** For clients that trust a server with this certificate and show none. */
    public SSLContext client() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust(), null);
        return context;
    }
}
