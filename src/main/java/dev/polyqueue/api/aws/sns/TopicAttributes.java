package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import org.jspecify.annotations.Nullable;

/** Reads the stored attributes of a topic, with their defaults (contract section 2.2). Nothing here parses JSON. */
public record TopicAttributes(TopicKey key, TopicDefinition definition) {

    public static final String FIFO_TOPIC = "FifoTopic";
    public static final String CONTENT_BASED_DEDUPLICATION = "ContentBasedDeduplication";
    public static final String FIFO_THROUGHPUT_SCOPE = "FifoThroughputScope";
    public static final String SIGNATURE_VERSION = "SignatureVersion";
    public static final String DELIVERY_POLICY = "DeliveryPolicy";
    public static final String ARCHIVE_POLICY = "ArchivePolicy";
    public static final String POLICY = "Policy";

    /** In bytes. A topic with a higher limit supports only some subscription protocols. */
    public static final int DEFAULT_MAXIMUM_MESSAGE_SIZE = 262_144;

    private static final String DEFAULT_POLICY = """
            {"Version":"2008-10-17","Id":"__default_policy_ID","Statement":[{"Sid":"__default_statement_ID",\
            "Effect":"Allow","Principal":{"AWS":"*"},"Action":["SNS:GetTopicAttributes","SNS:SetTopicAttributes",\
            "SNS:AddPermission","SNS:RemovePermission","SNS:DeleteTopic","SNS:Subscribe",\
            "SNS:ListSubscriptionsByTopic","SNS:Publish"],"Resource":%s,\
            "Condition":{"StringEquals":{"AWS:SourceOwner":%s}}}]}""";

    public static TopicAttributes of(TopicHeader topic) {
        return new TopicAttributes(topic.key(), topic.definition());
    }

    public boolean isFifo() {
        return "true".equals(stored(FIFO_TOPIC));
    }

    public boolean contentBasedDeduplication() {
        return "true".equals(stored(CONTENT_BASED_DEDUPLICATION));
    }

    /** {@code 1} or {@code 2}. */
    public String signatureVersion() {
        return definition.attributes().getOrDefault(SIGNATURE_VERSION, "1");
    }

    /** In bytes. */
    public int maximumMessageSize() {
        return definition.maximumMessageSize();
    }

    /** Normalized JSON; null if none is set. */
    public @Nullable String deliveryPolicy() {
        return stored(DELIVERY_POLICY);
    }

    public boolean hasArchive() {
        return stored(ARCHIVE_POLICY) != null;
    }

    /** The access policy as it was set, or else the default (contract section 2.4). */
    public String policy() {
        String policy = stored(POLICY);
        return policy != null
                ? policy
                : DEFAULT_POLICY.formatted(Json.write(TopicArn.of(key).toString()), Json.write(key.account()));
    }

    private @Nullable String stored(String name) {
        return definition.attributes().get(name);
    }
}
