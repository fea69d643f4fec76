package dev.polyqueue.platform.web;

import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.platform.settings.FileVersions;
import dev.polyqueue.platform.settings.TlsSettings;
import dev.polyqueue.platform.settings.TlsSettings.Certificates;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/** The encryption of connections, if it is on. Reads the certificate again when its file has changed. */
final class Tls implements MeterBinder {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    /** Both versions of HTTP are recognized by their first bytes, whatever the client has agreed on. */
    private static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final TlsSettings settings;
    private volatile @Nullable SslContext context;

    /** Seconds since 1970; not a number without a certificate. */
    private volatile double expiry = Double.NaN;

    private FileVersions files = new FileVersions();

    /** @throws BadSetting if the files in the settings cannot be used */
    Tls(TlsSettings settings) {
        this.settings = settings;
        read();
    }

    /** Whether clients must use HTTPS. */
    boolean isOn() {
        return context != null;
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        Gauge.builder("polyqueue.tls.certificate.expiry.timestamp", () -> expiry)
                .description("when the certificate expires, in seconds since 1970")
                .baseUnit("seconds")
                .register(meters);
    }

    /** Uses a new certificate for new connections. */
    @Scheduled(fixedDelay = 1_000)
    public void refresh() {
        if (isOn() && files.haveChanged()) {
            try {
                read();
            } catch (BadSetting mistake) {
                log.error("The certificate stays as it was. {}", mistake.sentence());
            }
        }
    }

    private void read() {
        FileVersions versions = new FileVersions();
        settings.files().forEach(versions::add);
        files = versions;
        Certificates certificates = settings.read();
        if (certificates != null) {
            context = context(certificates);
            X509Certificate own = certificates.chain().get(0);
            Instant end = own.getNotAfter().toInstant();
            expiry = end.getEpochSecond();
            if (isExpired(own)) {
                log.warn("Clients refuse the certificate in {}, because it expired at {}", settings.certificate(), end);
            } else {
                log.info("Using the certificate in {}, which is valid until {}", settings.certificate(), end);
            }
        }
    }

    private static boolean isExpired(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return false;
        } catch (CertificateExpiredException expired) {
            return true;
        } catch (CertificateNotYetValidException early) {
            return false; // the clock of this machine may be slow
        }
    }

    private static SslContext context(Certificates certificates) {
        SslContextBuilder builder = SslContextBuilder.forServer(certificates.key(), certificates.chain())
                .applicationProtocolConfig(PROTOCOLS)
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE);
        if (!certificates.clientCas().isEmpty()) {
            builder.trustManager(certificates.clientCas()).clientAuth(ClientAuth.REQUIRE);
        }
        try {
            return builder.build();
        } catch (SSLException unusable) {
            throw new BadSetting("polyqueue.tls.certificate cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /** Decrypts a new connection, if it is encrypted. If not, the client gets an answer that says what to do. */
    ChannelHandler newHandler() {
        return new OptionalSslHandler(Objects.requireNonNull(context));
    }

    /** Whether a connection is encrypted. Known as soon as something was received. */
    static boolean isUsed(Channel connection) {
        return connection.pipeline().get(SslHandler.class) != null;
    }
}
