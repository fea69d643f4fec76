package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.bulk.BulkTask;
import java.util.Locale;

/**
 * The messages that matched a search at one moment.
 *
 * @param status {@code selecting}, {@code selected} or {@code failed}
 * @param selected the number of messages, which grows while they are being recorded
 */
record SelectionView(String id, String status, long selected) {

    static SelectionView of(BulkTask selection) {
        return new SelectionView(
                selection.id(), selection.status().name().toLowerCase(Locale.ROOT), selection.selected());
    }
}
