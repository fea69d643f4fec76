package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the topics that requests name, with the checks of contract section 1.4 in their order. */
@Component
public class SnsTopicFinder {

    private final TopicService topics;
    private final SnsAccessControl access;
    private final AwsSettings settings;
    private final Leniency leniency;

    SnsTopicFinder(TopicService topics, SnsAccessControl access, AwsSettings settings, Leniency leniency) {
        this.topics = topics;
        this.access = access;
        this.settings = settings;
        this.leniency = leniency;
    }

    /**
     * The topic of an ARN, from the cache if possible.
     *
     * @param parameter the name of the parameter with the ARN, for error messages
     * @throws AwsException if the ARN is absent or malformed, the topic does not exist, or the caller may not use it
     */
    public Topic find(@Nullable String arn, String parameter, AwsCaller caller) {
        return find(arn, parameter, caller, Map.of());
    }

    /** @param conditionKeys additional condition keys for the topic's policy, with names in lower case */
    public Topic find(@Nullable String arn, String parameter, AwsCaller caller, Map<String, String> conditionKeys) {
        Topic topic = known(keyOf(arn, parameter, caller)).orElseThrow(SnsError.TOPIC_NOT_FOUND::exception);
        access.check(caller, topic, conditionKeys);
        return topic;
    }

    /** Like {@link #find}, but reads the database, so that it sees at once what another server has changed. */
    public TopicHeader findCurrent(@Nullable String arn, String parameter, AwsCaller caller) {
        TopicHeader topic = current(keyOf(arn, parameter, caller)).orElseThrow(SnsError.TOPIC_NOT_FOUND::exception);
        access.check(caller, topic);
        return topic;
    }

    /** Like {@link #findCurrent}, with all subscriptions. */
    public Topic findWhole(@Nullable String arn, String parameter, AwsCaller caller) {
        Topic topic = whole(keyOf(arn, parameter, caller)).orElseThrow(SnsError.TOPIC_NOT_FOUND::exception);
        access.check(caller, topic);
        return topic;
    }

    /**
     * The key of the topic that {@link #find} looks up.
     *
     * @throws AwsException if the ARN is absent, malformed, or in another region or partition
     */
    public TopicKey keyOf(@Nullable String text, String parameter, AwsCaller caller) {
        TopicArn arn = TopicArn.check(text, parameter);
        if (!arn.region().equals(caller.region()) && !settings.oneRegion()) {
            throw SnsError.invalidParameter("TopicArn");
        }
        checkPartition(text, "TopicArn", caller);
        return new TopicArn(caller.region(), arn.account(), arn.name()).key();
    }

    /**
     * Refuses the ARN of a topic or subscription whose partition is not its region's, unless the server is lenient.
     *
     * @param parameter the name in the error message
     */
    public void checkPartition(@Nullable String text, String parameter, AwsCaller caller) {
        Optional.ofNullable(text).flatMap(Arn::parse).ifPresent(arn -> {
            String expected = Arn.partitionOf(arn.region());
            if (!arn.partition().equals(expected)
                    && !leniency.tolerates(
                            caller,
                            "An ARN in " + arn.region() + " must start with arn:" + expected + ":, unlike " + arn)) {
                throw SnsError.invalidParameter(parameter);
            }
        });
    }

    /** Looks up a topic, in the cache if possible. Accepts any characters in the key, and checks no permission. */
    public Optional<Topic> known(TopicKey key) {
        return canExist(key) ? topics.findCached(key) : Optional.empty();
    }

    /** Like {@link #known}, but reads the database. */
    public Optional<TopicHeader> current(TopicKey key) {
        return canExist(key) ? topics.findHeader(key) : Optional.empty();
    }

    /** Like {@link #current}, with all subscriptions. */
    public Optional<Topic> whole(TopicKey key) {
        return canExist(key) ? topics.find(key) : Optional.empty();
    }

    /** Whether the key is visible ASCII, as every topic's is. The database would reject some other characters. */
    public static boolean canExist(TopicKey key) {
        return QueueNames.isVisibleAscii(key.name())
                && QueueNames.isVisibleAscii(key.account())
                && QueueNames.isVisibleAscii(key.region());
    }
}
