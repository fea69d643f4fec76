package dev.polyqueue.admin.console.task;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.bulk.BulkAction;

/** The values of the field {@code action}. */
enum MessageAction {
    @JsonProperty("delete")
    DELETE,
    @JsonProperty("release")
    RELEASE,
    @JsonProperty("redrive")
    REDRIVE;

    static MessageAction of(BulkAction action) {
        return valueOf(action.name());
    }

    BulkAction toBulkAction() {
        return BulkAction.valueOf(name());
    }
}
