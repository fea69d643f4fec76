package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** The ARN of a topic (contract section 1.4). */
public record TopicArn(String region, String account, String name) {

    private static final String SERVICE = "sns";

    public static TopicArn of(TopicKey key) {
        return new TopicArn(key.region(), key.account(), key.name());
    }

    /** Parses an ARN; empty if the text is not an SNS ARN. Does not validate the topic name. */
    public static Optional<TopicArn> parse(String text) {
        return Arn.parse(text)
                .filter(arn -> arn.service().equals(SERVICE))
                .map(arn -> new TopicArn(arn.region(), arn.account(), arn.resource()));
    }

    /** @throws AwsException if the parameter is absent or not an SNS ARN */
    static TopicArn check(@Nullable String text, String parameter) {
        if (text == null) {
            throw SnsError.MISSING_ARN.exception(parameter);
        }
        int parts = StringUtils.countMatches(text, ':') + 1;
        if (parts < Arn.PARTS) {
            throw SnsError.SHORT_ARN.exception(parameter, parts);
        }
        return parse(text).orElseThrow(() -> SnsError.invalidParameter(parameter));
    }

    /** The engine's key. Topics are stored under the same provider as the SQS queues that they feed. */
    public TopicKey key() {
        return new TopicKey(Provider.AWS, account, region, name);
    }

    public Arn toArn() {
        return new Arn(Arn.partitionOf(region), SERVICE, region, account, name);
    }

    @Override
    public String toString() {
        return toArn().toString();
    }
}
