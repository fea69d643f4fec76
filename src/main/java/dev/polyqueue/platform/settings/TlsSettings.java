package dev.polyqueue.platform.settings;

import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignedObject;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * The settings {@code polyqueue.tls.*}. {@link SettingAliases} builds an SSL bundle from the files.
 *
 * @param certificate a PEM file with the server's certificate, followed by any intermediate certificates. If set, the
 *     server uses HTTPS. A renewed certificate takes effect within seconds
 * @param key a PEM file with the certificate's private key
 * @param clientCa a PEM file with CA certificates. If set, clients must present a certificate signed by one of them
 * @param healthPort a plain HTTP port that serves only the readiness and liveness probes, for callers without a
 *     certificate. It is open only when the server uses HTTPS. The container image sets this to {@code 9323}
 */
public record TlsSettings(
        @Nullable String certificate,
        @Nullable String key,
        @Nullable String clientCa,

        @Min(value = 1, message = "must be at least {value}")
        @Max(value = 65_535, message = "must be at most {value}")
        @Nullable
        Integer healthPort) {

    private static final String PREFIX = "polyqueue.tls.";

    /** @throws InvalidSettingException if only one of certificate and key is set */
    public TlsSettings {
        certificate = blankToNull(certificate);
        key = blankToNull(key);
        clientCa = blankToNull(clientCa);
        if (certificate == null ? key != null || clientCa != null : key == null) {
            throw new InvalidSettingException(PREFIX + (certificate == null ? "certificate" : "key")
                    + " is missing. TLS needs both a certificate and its key");
        }
    }

    private static @Nullable String blankToNull(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    /**
     * Checks the files, because Spring Boot's errors name neither the setting nor what is wrong with it.
     *
     * @throws InvalidSettingException if they cannot be used
     */
    public void check() {
        if (certificate == null || key == null) {
            return;
        }
        List<X509Certificate> chain = read("certificate", certificate, PemContent::getCertificates);
        if (!isKeyOf(chain.getFirst(), read("key", key, PemContent::getPrivateKey))) {
            throw new InvalidSettingException(
                    PREFIX + "key is " + key + ", which does not match the first certificate in " + certificate);
        }
        if (clientCa != null) {
            read("client-ca", clientCa, PemContent::getCertificates);
        }
    }

    private static <T> T read(String name, String file, Function<PemContent, @Nullable T> part) {
        try {
            T content = part.apply(PemContent.of(TextFile.read(Path.of(file))));
            if (content != null) {
                return content;
            }
        } catch (NotUnicodeException notUnicode) {
            throw new InvalidSettingException(
                    PREFIX + name + " is " + file + ", which " + NotUnicodeException.REASON, notUnicode);
        } catch (AccessDeniedException denied) {
            throw new InvalidSettingException(
                    PREFIX + name + " is " + file + ", which this server does not have permission to read", denied);
        } catch (IOException | InvalidPathException missing) {
            throw new InvalidSettingException(PREFIX + name + " is " + file + ", but there is no such file", missing);
        } catch (RuntimeException _) {
            // Reported below without the cause, because Spring's exceptions can quote the file's content
        }
        throw new InvalidSettingException(PREFIX + name + " is " + file + ", which contains no "
                + (name.equals("key") ? "unencrypted private key" : "certificate") + " in PEM format");
    }

    /** Whether the key belongs to the certificate, tested by signing and verifying. */
    private static boolean isKeyOf(X509Certificate certificate, PrivateKey key) {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        try {
            Signature signature = Signature.getInstance(algorithm);
            return new SignedObject("", key, signature).verify(certificate.getPublicKey(), signature);
        } catch (GeneralSecurityException | IOException _) {
            return false;
        }
    }
}
