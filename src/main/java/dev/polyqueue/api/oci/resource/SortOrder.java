package dev.polyqueue.api.oci.resource;

/** The direction in which a list is sorted. */
public enum SortOrder {
    ASC,
    DESC
}
