package dev.polyqueue.admin.console.task;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.bulk.BulkAction;

/** What a task does. Only an erasure starts tasks that erase. */
enum TaskAction {
    @JsonProperty("delete")
    DELETE,
    @JsonProperty("release")
    RELEASE,
    @JsonProperty("redrive")
    REDRIVE,
    @JsonProperty("replay")
    REPLAY,
    @JsonProperty("erase")
    ERASE;

    static TaskAction of(BulkAction action) {
        return action.erases() ? ERASE : action == BulkAction.DELETE_ARCHIVED ? DELETE : valueOf(action.name());
    }
}
