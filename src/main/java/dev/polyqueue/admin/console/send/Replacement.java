package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The result of replacing a message.
 *
 * @param queue the key of the queue that the new message was sent to
 * @param original what happened to the replaced message
 */
record Replacement(@JsonUnwrapped SendResult sent, String queue, Original original) {

    enum Original {
        @JsonProperty("deleted")
        DELETED,
        /** It was kept because the new message was not stored. */
        @JsonProperty("kept")
        KEPT,
        /** It was received, moved or deleted just before it was to be deleted here. */
        @JsonProperty("changed")
        CHANGED,
        /** The database did not respond to the deletion. */
        @JsonProperty("unknown")
        UNKNOWN
    }
}
