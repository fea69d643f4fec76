package dev.polyqueue.api.oci.resource;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The key by which a list is sorted. */
public enum SortBy {
    @JsonProperty("timeCreated")
    TIME_CREATED,
    @JsonProperty("displayName")
    DISPLAY_NAME
}
