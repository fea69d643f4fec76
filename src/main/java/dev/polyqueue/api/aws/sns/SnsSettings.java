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
 * @param publicBaseUrl the base URL for links in messages, such as {@code http://queues:9324}, if it differs from
 *     {@code polyqueue.aws.public-base-url}. The container images derive it from {@code LOCALSTACK_HOST}
 * @param certificateBaseUrl the base URL for {@code SigningCertURL}, such as {@code https://sns.example}, for receivers
 *     that accept certificates only from certain hosts. Defaults to the base URL for other links
 * @param enforceQueuePolicies whether a topic can deliver to a queue only if the queue's policy allows it, as on AWS.
 *     Otherwise, that depends on whether the server has keys, and on where the subscription was declared
 * @param filterTimeout the CPU time limit for evaluating a topic's filter policies in one Publish or PublishBatch
 *     request. A request that exceeds it fails with {@code Throttling} and publishes nothing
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
