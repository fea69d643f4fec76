package dev.polyqueue.admin.console.topic;

/**
 * A message that a topic has accepted.
 *
 * @param id the ID that clients of its API see. For a duplicate, the ID of the original
 */
record PublishedMessage(String id) {}
