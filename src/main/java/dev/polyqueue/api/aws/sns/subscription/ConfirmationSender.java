package dev.polyqueue.api.aws.sns.subscription;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.Timestamps;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.signature.MessageSignature;
import dev.polyqueue.api.aws.sns.signature.MessageSigner;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.push.SigningKeyService;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Gives an endpoint the link that confirms or restores its subscription (contract sections 3.3, 3.4). */
@Component
class ConfirmationSender {

    private static final Logger log = LoggerFactory.getLogger(ConfirmationSender.class);

    private static final String SUBSCRIBED = "You have chosen to subscribe to the topic %s.\n"
            + "To confirm the subscription, visit the SubscribeURL included in this message.";
    private static final String UNSUBSCRIBED = "You have chosen to deactivate subscription %s.\n"
            + "To cancel this operation and restore the subscription, visit the SubscribeURL included in this message.";

    private final MessageSigner signer;
    private final SigningKeyService keys;
    private final SnsSettings settings;
    private final ClockRegistry clocks;

    ConfirmationSender(MessageSigner signer, SigningKeyService keys, SnsSettings settings, ClockRegistry clocks) {
        this.signer = signer;
        this.keys = keys;
        this.settings = settings;
        this.clocks = clocks;
    }

    /**
     * Makes sure that the signing key exists. Call it before the transaction of {@link #send}, because a new key is
     * committed in a transaction of its own.
     */
    void prepare() {
        keys.key();
    }

    /**
     * Stores the confirmation message in the transaction that holds the topic lock. For an endpoint that cannot get
     * it, logs the link instead.
     *
     * @param subscription a pending or unsubscribed subscription
     * @param origin the server's URL as the caller sees it, without a trailing slash
     */
    void send(LockedTopic locked, Subscription subscription, String origin) {
        String base = settings.linkBase(origin);
        TopicHeader topic = locked.header();
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        boolean pending = attributes.status() == SubscriptionStatus.PENDING;
        TopicArn topicArn = TopicArn.of(topic.key());
        String token = Objects.requireNonNull(attributes.stored().get(SubscriptionAttributes.TOKEN));
        String link = base + "/?Action=ConfirmSubscription&TopicArn=" + topicArn + "&Token=" + token;
        if (!attributes.protocol().isQueueOrHttp()) {
            TransactionRunner.afterCommit(() -> log.info(
                    "Polyqueue does not deliver to {}. To {} its subscription to {}, visit {}",
                    subscription.endpoint().address(),
                    pending ? "confirm" : "restore",
                    topicArn,
                    link));
            return;
        }

        Map<String, String> members = new LinkedHashMap<>();
        members.put("Type", pending ? "SubscriptionConfirmation" : "UnsubscribeConfirmation");
        members.put("MessageId", UUID.randomUUID().toString());
        Attributes headers = new Attributes(List.of(), Map.copyOf(members));
        members.put("Token", token);
        members.put("TopicArn", topicArn.toString());
        members.put(
                "Message",
                pending
                        ? SUBSCRIBED.formatted(topicArn)
                        : UNSUBSCRIBED.formatted(new SubscriptionArn(topicArn, subscription.name())));
        members.put("SubscribeURL", link);
        members.put("Timestamp", Timestamps.format(clocks.now(topic.account())));
        MessageSignature signature =
                signer.sign(members, TopicAttributes.of(topic).signatureVersion(), base);
        members.put("SignatureVersion", signature.version());
        members.put("Signature", signature.value());
        members.put("SigningCertURL", signature.certificateUrl());
        locked.confirm(subscription, Json.write(members).getBytes(StandardCharsets.UTF_8), headers, base);
    }
}
