package dev.polyqueue.platform.tls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.info.SslInfo;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.stereotype.Component;

/** Logs the expiry date of the server's certificate at startup and whenever the certificate is replaced. */
@Component
final class CertificateLog implements InitializingBean {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private final @Nullable String bundle;
    private final SslBundles bundles;

    CertificateLog(ServerProperties server, SslBundles bundles) {
        Ssl ssl = server.getSsl();
        this.bundle = ssl == null || !ssl.isEnabled() ? null : ssl.getBundle();
        this.bundles = bundles;
    }

    @Override
    public void afterPropertiesSet() {
        String name = bundle;
        if (name != null) {
            log(name);
            bundles.addBundleUpdateHandler(name, _ -> log(name));
        }
    }

    private void log(String name) {
        new SslInfo(bundles)
                .getBundle(name).getCertificateChains().stream()
                        .flatMap(chain -> chain.getCertificates().stream().limit(1))
                        .forEach(CertificateLog::log);
    }

    private static void log(SslInfo.CertificateInfo certificate) {
        SslInfo.CertificateValidityInfo validity = certificate.getValidity();
        if (validity != null && validity.getStatus() == SslInfo.CertificateValidityInfo.Status.EXPIRED) {
            log.warn("Clients will reject the TLS certificate because it expired at {}", certificate.getValidityEnds());
        } else {
            log.info("Using a TLS certificate that is valid until {}", certificate.getValidityEnds());
        }
    }
}
