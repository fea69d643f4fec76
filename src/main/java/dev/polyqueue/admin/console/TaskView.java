package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that is done with many messages in the background, in a response.
 *
 * @param action {@code delete}, {@code release} or {@code redrive}
 * @param status {@code selecting}, {@code selected}, {@code running}, {@code cancelled}, {@code completed} or {@code failed}
 * @param group the consumer group whose messages they are
 * @param progressed when something has happened last, by the clock of the service, like {@code now}
 * @param selected the number of messages, which grows while they are being selected
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TaskView(
        String id,
        String action,
        String status,
        String group,
        Instant progressed,
        Instant now,
        @Nullable Integer perSecond,
        long selected,
        @JsonUnwrapped BulkResult result) {

    /** @param now the time of the service */
    static TaskView of(BulkTask task, long now) {
        return new TaskView(
                task.id(),
                task.action().name().toLowerCase(Locale.ROOT),
                task.status().name().toLowerCase(Locale.ROOT),
                task.group(),
                Instant.ofEpochMilli(task.progressedAt()),
                Instant.ofEpochMilli(now),
                task.perSecond(),
                task.selected(),
                task.result());
    }
}
