package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MoveTask;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A queue in a response about it alone. Times are in seconds.
 *
 * @param now the time of the account
 * @param attributes all that clients see, by their names in the API
 * @param messageFields what its messages can have besides body and attributes
 * @param attributeTypes the types of message attributes; empty if they have none
 * @param tasks what is or was done with many messages lately, the newest first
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
        List<Group> groups,
        Set<Field> messageFields,
        List<String> attributeTypes,
        List<TaskView> tasks,
        @Nullable RedriveView redrive) {

    /**
     * A consumer group.
     *
     * @param displayName as its owner has chosen it; absent if the API has none
     * @param deadLettersOf the group whose dead letters it has; absent if it is no dead-letter group
     * @param filter selects its messages; absent if it gets all
     * @param maxReceiveCount absent if it is that of the queue
     * @param counts absent while they are being counted, which takes a while with a million messages
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Group(
            String name,
            @Nullable String displayName,
            @Nullable String deadLettersOf,
            boolean enabled,
            @Nullable String filter,
            @Nullable Integer maxReceiveCount,
            @JsonUnwrapped @Nullable MessageCounts counts) {

        static Group of(@Nullable String displayName, ConsumerGroup consumerGroup, @Nullable MessageCounts counts) {
            return new Group(
                    consumerGroup.name(),
                    displayName,
                    consumerGroup.deadLettersOf(),
                    consumerGroup.enabled(),
                    consumerGroup.filter(),
                    consumerGroup.definition().maxReceiveCount(),
                    counts);
        }
    }

    /**
     * The progress of a redrive.
     *
     * @param status {@code RUNNING}, {@code CANCELLING}, {@code CANCELLED}, {@code COMPLETED} or {@code FAILED}
     * @param toMove counted at the start
     * @param failure why it failed, or has left messages in the queue
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record RedriveView(
            String status,
            long moved,
            long toMove,
            Instant started,
            @Nullable String failure) {

        static RedriveView of(MoveTask task) {
            MoveTask.Failure failure = task.failure();
            return new RedriveView(
                    task.status().name(),
                    task.moved(),
                    task.toMove(),
                    Instant.ofEpochMilli(task.startedAt()),
                    failure == null
                            ? null
                            : switch (failure) {
                                case DESTINATION_MISSING -> "The queue that they came from no longer exists";
                                case ORIGIN_UNKNOWN ->
                                    "Messages that were never dead-lettered have no queue to return to";
                                case SOURCE_MISSING -> "The queue was deleted";
                                case TOO_LARGE -> "Some messages are too large for the memory of this server";
                            });
        }
    }

    static QueueDetails of(
            QueueView view,
            Queue queue,
            QueueAdminAdapter api,
            long now,
            List<Group> groups,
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
                api.messageFields(queue),
                api.attributeTypes(),
                tasks,
                redrive == null ? null : RedriveView.of(redrive));
    }
}
