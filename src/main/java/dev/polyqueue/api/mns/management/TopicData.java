package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.topic.TopicMeta;
import dev.polyqueue.engine.topic.TopicHeader;
import java.util.List;

/**
 * A topic with its attributes.
 *
 * @param topicType always {@code normal}
 * @param topicUrl the topic's URL in the XML API (version 2015-06-06)
 * @param topicInnerUrl the same as {@code TopicUrl}
 * @param createTime in seconds since 1970
 * @param lastModifyTime in seconds since 1970
 * @param maxMessageSize in bytes
 * @param messageRetentionPeriod in seconds, always one day
 * @param messageCount messages that some subscriptions have not received yet
 */
record TopicData(
        String topicName,
        String topicType,
        String topicUrl,
        String topicInnerUrl,
        long createTime,
        long lastModifyTime,
        int maxMessageSize,
        long messageRetentionPeriod,
        long messageCount,
        boolean loggingEnabled,
        List<TagData> tags) {

    static TopicData of(MnsCaller caller, TopicHeader topic, long messageCount) {
        TopicMeta meta = TopicMeta.of(null, topic, messageCount);
        String url = caller.topicUrl(meta.topicName());
        return new TopicData(
                meta.topicName(),
                TopicType.NORMAL.toString(),
                url,
                url,
                meta.createTime(),
                meta.lastModifyTime(),
                meta.maximumMessageSize(),
                meta.messageRetentionPeriod(),
                meta.messageCount(),
                meta.loggingEnabled(),
                TagData.of(topic.definition().tags()));
    }
}
