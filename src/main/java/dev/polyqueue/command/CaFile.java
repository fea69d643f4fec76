package dev.polyqueue.command;

import dev.polyqueue.platform.text.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.springframework.boot.ssl.pem.PemContent;

/** Reads the certificates of {@code --ca-file} as the server reads its own. */
final class CaFile {

    private CaFile() {}

    /** Returns sockets that trust only the file's certificates. */
    static SSLSocketFactory sockets(String file) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (X509Certificate certificate :
                    PemContent.of(TextFile.read(Path.of(file))).getCertificates()) {
                trusted.setCertificateEntry(Integer.toString(trusted.size()), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (NoSuchFileException missing) {
            throw new CommandException("Cannot find " + file, missing);
        } catch (IOException | GeneralSecurityException | InvalidPathException | IllegalStateException unreadable) {
            throw new CommandException(
                    "Cannot read PEM certificates from " + file
                            + ". To get one from a key store, use keytool -exportcert -rfc",
                    unreadable);
        }
    }
}
