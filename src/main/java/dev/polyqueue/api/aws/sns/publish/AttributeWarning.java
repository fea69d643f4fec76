package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.security.keys.KeyRing;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Warns about attributes for which AWS reportedly withholds a message from a subscription (contract section 6.1). */
@Component
class AttributeWarning {

    private static final Logger log = LoggerFactory.getLogger(AttributeWarning.class);

    private final KeyRing<?> keys;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    AttributeWarning(@Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys, AccountWarningLog warnings) {
        this.keys = keys;
        this.warnings = warnings;
    }

    /** Warns once for each recipient that filters on attributes, and only on a server without keys. */
    void check(Topic topic, SnsMessage message, List<Subscription> recipients) {
        List<Subscription> filtering = recipients.stream()
                .filter(each -> SubscriptionAttributes.of(each).filtersOnAttributes())
                .toList();
        if (!filtering.isEmpty() && !keys.areRequired()) {
            message.draft().attributes().user().stream()
                    .filter(each -> each.type().equals("String") && !Json.isValid('"' + each.text() + '"'))
                    .findFirst()
                    .ifPresent(invalid -> filtering.forEach(subscription -> warn(topic, subscription, invalid)));
        }
    }

    private void warn(Topic topic, Subscription subscription, Attribute invalid) {
        if (logLimiter.tryAcquire(subscription.id())) {
            String warning = """
                    AWS might not deliver a message from topic %s to subscription %s, which filters on attributes: \
                    the String attribute %s has an unescaped quotation mark, backslash or control character. \
                    Escape those characters as JSON does, or encode the value, for example in Base64""".formatted(topic.key().name(), subscription.name(), invalid.name());
            log.warn(warning);
            warnings.add(topic.account(), warning);
        }
    }
}
