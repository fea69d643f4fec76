package dev.polyqueue.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;

/** An OCI SDK configuration file and its private key, in a temporary directory. */
record OciConfig(Path directory) {

    /** Generating a key is slow, so all accounts share one. */
    private static final Key KEY = Key.generate();

    static OciConfig write(String tenancyId) {
        try {
            OciConfig config = new OciConfig(Files.createTempDirectory("polyqueue-oci-"));
            Files.writeString(config.keyFile(), KEY.pem);
            Files.writeString(config.file(), """
                    [DEFAULT]
                    tenancy=%s
                    user=ocid1.user.oc1..test
                    region=us-ashburn-1
                    fingerprint=%s
                    key_file=%s
                    """.formatted(tenancyId, KEY.fingerprint, config.keyFile()));
            return config;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write a configuration file for OCI", e);
        }
    }

    Path file() {
        return directory.resolve("config");
    }

    private Path keyFile() {
        return directory.resolve("key.pem");
    }

    void delete() {
        try {
            Files.deleteIfExists(file());
            Files.deleteIfExists(keyFile());
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete " + directory, e);
        }
    }

    private record Key(String pem, String fingerprint) {

        static Key generate() {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(2048);
                KeyPair pair = generator.generateKeyPair();
                String base64 = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(pair.getPrivate().getEncoded());
                byte[] digest =
                        MessageDigest.getInstance("MD5").digest(pair.getPublic().getEncoded());
                return new Key(
                        // OCI's SDKs log a warning unless the key ends with this label
                        "-----BEGIN PRIVATE KEY-----\n" + base64 + "\n-----END PRIVATE KEY-----\nOCI_API_KEY",
                        HexFormat.ofDelimiter(":").formatHex(digest));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Cannot generate an RSA key", e);
            }
        }
    }
}
