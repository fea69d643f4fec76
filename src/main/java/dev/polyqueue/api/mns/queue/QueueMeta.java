package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A queue with its attributes and message counts.
 *
 * @param queueURL only in lists
 * @param createTime in seconds since 1970
 * @param lastModifyTime in seconds since 1970
 * @param visibilityTimeout in seconds
 * @param maximumMessageSize in bytes
 * @param messageRetentionPeriod in seconds
 * @param inactiveMessages received and hidden
 * @param activeMessages can be received
 * @param delayMessages delayed and never received
 */
@XmlRoot("Queue")
public record QueueMeta(
        @Nullable String queueURL,
        String queueName,
        long createTime,
        long lastModifyTime,
        long visibilityTimeout,
        int maximumMessageSize,
        long messageRetentionPeriod,
        long delaySeconds,
        long pollingWaitSeconds,
        long inactiveMessages,
        long activeMessages,
        long delayMessages,
        boolean loggingEnabled)
        implements ListedQueue {

    static QueueMeta of(@Nullable String url, Queue queue, MessageCounts counts) {
        QueueSettings settings = queue.settings();
        return new QueueMeta(
                url,
                queue.key().name(),
                TimeUnit.MILLISECONDS.toSeconds(queue.createdAt()),
                TimeUnit.MILLISECONDS.toSeconds(queue.modifiedAt()),
                settings.visibilityTimeout().toSeconds(),
                settings.maximumMessageSize(),
                settings.retention().toSeconds(),
                settings.delay().toSeconds(),
                settings.receiveWait().toSeconds(),
                counts.inFlight(),
                counts.visible(),
                counts.delayed(),
                QueueAttributes.loggingOf(queue));
    }
}
