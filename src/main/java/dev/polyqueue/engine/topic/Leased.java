package dev.polyqueue.engine.topic;

/**
 * A push to be attempted.
 *
 * @param dueAt since when it is due, in epoch milliseconds
 * @param failures number of failed attempts so far
 */
record Leased(Lease lease, Publication publication, long dueAt, int failures) {}
