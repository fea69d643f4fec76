package dev.polyqueue.admin.console.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.security.AuditLog;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bulk task, which changes many messages in the background.
 *
 * @param action the action applied to each message
 * @param archived whether the messages are in the archive
 * @param status {@code selecting}, {@code selected}, {@code running}, {@code cancelled}, {@code completed} or
 *     {@code failed}
 * @param group the consumer group that holds the messages
 * @param progressed when the task last made progress. Like {@code now}, it is on the server's clock
 * @param selected the number of messages, which grows while they are being selected
 * @param user who has asked for it; absent on an open server
 * @param conditions what selects its messages, or {@code all}. As in the audit log, message content is replaced by
 *     digests
 * @param resumable whether it is a stopped replay, which {@code startTask} can continue
 * @param failure why the messages could not be selected; absent if there is no particular reason
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaskView(
        String id,
        TaskAction action,
        boolean archived,
        String status,
        String group,
        Instant progressed,
        Instant now,
        @Nullable Integer perSecond,
        long selected,
        @Nullable String user,
        @Nullable String conditions,
        boolean resumable,
        @Nullable String failure,
        @JsonUnwrapped BulkResultView result) {

    /** @param now the time on the server's clock */
    public static TaskView of(BulkTask task, long now) {
        return new TaskView(
                task.id(),
                TaskAction.of(task.action()),
                task.action().isOnArchive(),
                task.status().name().toLowerCase(Locale.ROOT),
                task.group(),
                Instant.ofEpochMilli(task.progressedAt()),
                Instant.ofEpochMilli(now),
                task.perSecond(),
                task.selected(),
                task.origin().user(),
                task.filter().isEmpty() ? null : AuditLog.conditions(task.filter()), // earlier versions stored none
                task.isResumable(),
                task.failure(),
                BulkResultView.of(task.action(), task.result()));
    }
}
