package dev.polyqueue.api.oci.message;

/** The number and the size of some messages. */
record Stats(long visibleMessages, long inFlightMessages, long sizeInBytes) {

    static final Stats NONE = new Stats(0, 0, 0);
}
