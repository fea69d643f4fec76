package dev.polyqueue.api.aws.sns.signature;

import dev.polyqueue.api.aws.AwsKeys;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.platform.push.SigningKeyService;
import dev.polyqueue.security.keys.KeyRing;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Adds a token to unsubscribe links on a server with keys, where viewers and read-only keys can see a subscription's
 * ARN (contract section 3.4). Its methods may block until the signing key is ready.
 */
@Component
public class UnsubscribeLinkSigner {

    private final KeyRing<?> keys;
    private final SigningKeyService signingKeys;

    UnsubscribeLinkSigner(@Qualifier(AwsKeys.BEAN) KeyRing<?> keys, SigningKeyService signingKeys) {
        this.keys = keys;
        this.signingKeys = signingKeys;
    }

    /** The end of a link, from the subscription's ID on. It has no token if only an owner may unsubscribe. */
    public String linkEnd(Subscription subscription) {
        return keys.areRequired()
                        && !SubscriptionAttributes.of(subscription)
                                .flag(SubscriptionAttributes.AUTHENTICATE_ON_UNSUBSCRIBE)
                ? subscription.name() + "&Token=" + token(subscription)
                : subscription.name();
    }

    /** Whether a request with this token counts as a visit to the subscription's link. */
    public boolean accepts(Subscription subscription, @Nullable String token) {
        return !keys.areRequired() || token != null && MessageDigest.isEqual(bytes(token), bytes(token(subscription)));
    }

    private String token(Subscription subscription) {
        return signingKeys.key().mac("Unsubscribe " + subscription.name());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
