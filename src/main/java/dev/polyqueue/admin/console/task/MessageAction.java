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
    REPLAY;

    /** @throws InvalidRequestException if it does not apply to such messages */
    BulkAction toBulkAction(boolean archived) {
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
