package dev.polyqueue.api.aws.filter;

/**
 * Whether and how a part of a document matches. One item of an array is enough for a value to match, but a key is
 * absent only if no item has it.
 */
enum Match {
    NONE,
    /** Only through {@code "exists": false}. */
    BY_ABSENCE,
    BY_VALUE;

    /** Combines the results of two keys that must both match. */
    Match and(Match other) {
        if (this == NONE || other == NONE) {
            return NONE;
        }
        return this == BY_VALUE ? this : other;
    }
}
