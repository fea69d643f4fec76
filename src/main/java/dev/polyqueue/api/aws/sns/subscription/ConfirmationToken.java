package dev.polyqueue.api.aws.sns.subscription;

import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The secret that confirms or restores a subscription (contract section 3.3): random bytes and the ARN of the topic, in
 * hexadecimal. A request with it needs nothing else to find the subscription.
 */
record ConfirmationToken(String text) {

    static final Duration VALIDITY = Duration.ofDays(2);

    private static final int RANDOM_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final HexFormat HEX = HexFormat.of();

    static ConfirmationToken random(TopicKey topic) {
        byte[] secret = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(secret);
        return new ConfirmationToken(
                HEX.formatHex(secret) + HEX.formatHex(bytes(TopicArn.of(topic).toString())));
    }

    /** @throws dev.polyqueue.api.aws.error.AwsException if the text is not hexadecimal */
    static ConfirmationToken check(String text) {
        if (text.isEmpty() || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw SnsError.MALFORMED_TOKEN.exception();
        }
        return new ConfirmationToken(text);
    }

    /** The topic named in the token; empty if it names none. */
    Optional<TopicKey> topic() {
        if (text.length() <= 2 * RANDOM_BYTES || text.length() % 2 != 0) {
            return Optional.empty();
        }
        byte[] arn = HEX.parseHex(text, 2 * RANDOM_BYTES, text.length());
        return TopicArn.parse(new String(arn, StandardCharsets.UTF_8)).map(TopicArn::key);
    }

    boolean belongsTo(Subscription subscription) {
        String stored = subscription.definition().attributes().get(SubscriptionAttributes.TOKEN);
        return stored != null && MessageDigest.isEqual(bytes(stored), bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
