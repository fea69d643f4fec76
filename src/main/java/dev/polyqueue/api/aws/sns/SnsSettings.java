package dev.polyqueue.api.aws.sns;

import dev.polyqueue.platform.settings.PublicUrl;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.sns.*}. Those shared with SQS are in {@link dev.polyqueue.api.aws.AwsSettings}.
 *
 * @param publicBaseUrl the base of the links in messages, such as {@code http://queues:9324}, if it differs from that
 *     of queue URLs. The container images derive it from {@code LOCALSTACK_HOST}
 * @param certificateBaseUrl the base of {@code SigningCertURL} in messages, such as {@code https://sns.example}, for
 *     receivers that accept certificates only from certain hosts. By default, the base of the other links in messages
 * @param enforceQueuePolicies whether a queue gets messages from a topic only if its policy allows that, as on AWS,
 *     even though the server has no keys. With keys, that is always so
 * @param filterTimeout how long the filter policies of a topic may take for one Publish or PublishBatch. After that, it
 *     gets {@code Throttled}, and nothing is published
 */
@ConfigurationProperties(prefix = "polyqueue.sns", ignoreUnknownFields = false)
public record SnsSettings(
        @Nullable String publicBaseUrl,
        @Nullable String certificateBaseUrl,
        @DefaultValue("false") boolean enforceQueuePolicies,

        @DefaultValue("5s")
        @DurationMin(millis = 1, message = "must be at least {millis}ms")
        @DurationMax(minutes = 1, message = "must be at most {minutes}m")
        Duration filterTimeout) {

    /** Rejects a base URL that would lead to unusable links. */
    public SnsSettings {
        publicBaseUrl = PublicUrl.of("polyqueue.sns.public-base-url", publicBaseUrl);
        certificateBaseUrl = PublicUrl.of("polyqueue.sns.certificate-base-url", certificateBaseUrl);
    }

    /**
     * The base of the links in a message, without a trailing slash.
     *
     * @param origin the server's URL as the caller who caused the message sees it
     */
    public String linkBase(String origin) {
        return publicBaseUrl != null ? publicBaseUrl : origin;
    }
}
