package dev.polyqueue.api.oci.message;

/** Message counts and their total size. */
record Stats(long visibleMessages, long inFlightMessages, long sizeInBytes) {

    static final Stats NONE = new Stats(0, 0, 0);
}
