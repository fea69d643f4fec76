package dev.polyqueue.api.mns.topic;

import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.topic.TopicHeader;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A topic with its attributes.
 *
 * @param topicURL only in lists
 * @param createTime in seconds since 1970
 * @param lastModifyTime in seconds since 1970
 * @param maximumMessageSize in bytes
 * @param messageRetentionPeriod in seconds, always one day
 * @param messageCount messages that some subscriptions have not received yet
 */
@XmlRoot("Topic")
public record TopicMeta(
        @Nullable String topicURL,
        String topicName,
        long createTime,
        long lastModifyTime,
        int maximumMessageSize,
        long messageRetentionPeriod,
        long messageCount,
        boolean loggingEnabled)
        implements ListedTopic {

    public static TopicMeta of(@Nullable String url, TopicHeader topic, long messageCount) {
        return new TopicMeta(
                url,
                topic.key().name(),
                TimeUnit.MILLISECONDS.toSeconds(topic.createdAt()),
                TimeUnit.MILLISECONDS.toSeconds(topic.modifiedAt()),
                topic.definition().maximumMessageSize(),
                topic.definition().retention().toSeconds(),
                messageCount,
                TopicAttributes.loggingOf(topic));
    }
}
