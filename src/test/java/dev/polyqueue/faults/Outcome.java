package dev.polyqueue.faults;

/** What a client knows about the effect of an operation. */
enum Outcome {
    /** It took effect between the start of its request and the response. */
    ACKNOWLEDGED,
    /** The server rejected its receipt handle, so it had no effect. */
    REFUSED,
    /** There was no response, or another error. It took effect at any time after its start, or never. */
    UNKNOWN
}
