package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.admin.console.function.MappingView;
import dev.polyqueue.admin.console.task.TaskView;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.redrive.MoveTask;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A queue with its settings, consumer groups and tasks. Durations are in seconds.
 *
 * @param now the time on the account's clock
 * @param attributes the attributes that clients see, under the names that the API uses
 * @param mappings the event source mappings that invoke Lambda functions with its messages
 * @param subscriptionDeadLetters whether a subscription uses it as its dead-letter queue
 * @param messageFields the message fields that the queue supports besides the body and attributes
 * @param attributeTypes the types of message attributes; empty if attributes are untyped
 * @param copyTo the queue that also gets what is sent to this one; absent if there is none
 * @param moveTo the queue that gets it instead; absent if there is none
 * @param archive what it keeps of its finished messages
 * @param tasks the latest bulk tasks, newest first
 * @param redrive the latest redrive of its messages; absent if there was none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record QueueDetails(
        @JsonUnwrapped QueueView queue,
        Instant now,
        Instant created,
        Instant modified,
        long visibilityTimeout,
        long delay,
        long retention,
        long receiveWait,
        int maximumMessageSize,
        @Nullable Integer maxReceiveCount,
        Map<String, String> attributes,
        Map<String, String> tags,
        List<ConsumerGroupView> groups,
        List<MappingView> mappings,
        boolean subscriptionDeadLetters,
        Set<Field> messageFields,
        List<String> attributeTypes,
        @Nullable String copyTo,
        @Nullable String moveTo,
        ArchiveView archive,
        List<TaskView> tasks,
        @Nullable RedriveView redrive) {

    static QueueDetails of(
            QueueView view,
            Queue queue,
            QueueAdminAdapter api,
            long now,
            List<ConsumerGroupView> groups,
            List<MappingView> mappings,
            boolean subscriptionDeadLetters,
            ArchiveView archive,
            List<TaskView> tasks,
            @Nullable MoveTask redrive) {
        var settings = queue.settings();
        int maxReceiveCount = queue.maxReceiveCount(queue.primary());
        return new QueueDetails(
                view,
                Instant.ofEpochMilli(now),
                Instant.ofEpochMilli(queue.createdAt()),
                Instant.ofEpochMilli(queue.modifiedAt()),
                settings.visibilityTimeout().toSeconds(),
                settings.delay().toSeconds(),
                settings.retention().toSeconds(),
                settings.receiveWait().toSeconds(),
                settings.maximumMessageSize(),
                maxReceiveCount == 0 ? null : maxReceiveCount,
                api.attributes(queue),
                queue.definition().tags(),
                groups,
                mappings,
                subscriptionDeadLetters,
                api.messageFields(queue),
                api.attributeTypes(),
                Forwarding.COPY_TO.target(queue).map(QueueKey::name).orElse(null),
                Forwarding.MOVE_TO.target(queue).map(QueueKey::name).orElse(null),
                archive,
                tasks,
                redrive == null ? null : RedriveView.of(redrive));
    }
}
