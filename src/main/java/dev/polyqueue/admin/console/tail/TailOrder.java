package dev.polyqueue.admin.console.tail;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The end of the tail at which reading begins. */
enum TailOrder {
    @JsonProperty("newest")
    NEWEST,
    @JsonProperty("oldest")
    OLDEST
}
