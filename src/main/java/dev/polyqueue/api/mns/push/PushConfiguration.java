package dev.polyqueue.api.mns.push;

import dev.polyqueue.engine.secret.ClusterSecretService;
import dev.polyqueue.engine.topic.PushLimits;
import dev.polyqueue.api.mns.MnsConfiguration;
import dev.polyqueue.platform.web.HttpApi;
import java.time.InstantSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that push the messages of MNS topics to HTTP endpoints. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PushSettings.class)
public class PushConfiguration {

    /** The path of the certificate with which receivers verify pushed messages; any prefix may precede it. */
    public static final String CERTIFICATE_PATH = "/topics/.push/certificate.pem";

    @Bean
    PushLimits pushLimits(PushSettings settings) {
        return new PushLimits(settings.inFlight(), settings.inFlightPerEndpoint());
    }

    @Bean(MnsConfiguration.PUSH_SENDER)
    MnsPushSender pushSender(ClusterSecretService secrets, PushSettings settings, InstantSource wallClock) {
        return new MnsPushSender(secrets, settings, wallClock);
    }

    /**
     * Serves the certificate. Requires no signature, because the certificate is public and receivers have no access key.
     * The path cannot be that of a topic, whose name begins with a letter or a digit.
     */
    @Bean
    HttpApi mnsCertificate(BeanFactory beans) {
        return (request, response) -> {
            boolean isCertificate = request.path().endsWith(CERTIFICATE_PATH)
                    && request.method().equals("GET");
            if (isCertificate) {
                request.runOnWorker(() -> response.contentType("application/x-pem-file")
                        .body(beans.getBean(MnsConfiguration.PUSH_SENDER, MnsPushSender.class)
                                .certificate())
                        .send());
            }
            return isCertificate;
        };
    }
}
