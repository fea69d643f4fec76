package dev.polyqueue.admin.console.task;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.platform.http.InvalidRequestException;

/** The values of the field {@code action}. */
enum MessageAction {
    @JsonProperty("delete")
    DELETE,
    @JsonProperty("release")
    RELEASE,
    @JsonProperty("redrive")
    REDRIVE,
    @JsonProperty("replay")
    REPLAY,
    /** Only in a task that an erasure has started. */
    @JsonProperty("erase")
    ERASE;

    static MessageAction of(BulkAction action) {
        return action.erases() ? ERASE : action == BulkAction.DELETE_ARCHIVED ? DELETE : valueOf(action.name());
    }

    /** @throws InvalidRequestException if it does not apply to such messages */
    BulkAction toBulkAction(boolean archived) {
        if (this == ERASE) {
            throw new InvalidRequestException("To erase messages, use previewErasure");
        }
        BulkAction action = archived && this == DELETE ? BulkAction.DELETE_ARCHIVED : BulkAction.valueOf(name());
        if (action.isOnArchive() != archived) {
            throw new InvalidRequestException(
                    archived
                            ? "Archived messages can only be replayed or deleted"
                            : "Only archived messages can be replayed. Select them with state=archived");
        }
        return action;
    }
}
