package dev.polyqueue.admin.console.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.engine.bulk.BulkTask;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The messages that matched a search at one moment.
 *
 * @param status {@code selecting}, {@code selected} or {@code failed}
 * @param selected the number of messages, which grows while they are being recorded
 * @param failure why the messages could not be selected; absent if there is no particular reason
 * @param lacking those of the request's {@code ids} that it does not have; absent if the request has none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SelectionView(
        String id,
        String status,
        long selected,
        @Nullable String failure,
        @Nullable List<String> lacking) {

    static SelectionView of(BulkTask selection) {
        return of(selection, null);
    }

    static SelectionView of(BulkTask selection, @Nullable List<String> lacking) {
        return new SelectionView(
                selection.id(),
                selection.status().name().toLowerCase(Locale.ROOT),
                selection.selected(),
                selection.failure(),
                lacking);
    }
}
