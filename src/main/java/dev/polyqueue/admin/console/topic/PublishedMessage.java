package dev.polyqueue.admin.console.topic;

/**
 * A message that a topic has accepted.
 *
 * @param id the message ID that API clients see. For a duplicate, the original's ID
 * @param duplicate whether a FIFO topic discarded the message as a duplicate
 * @param subscriptions how many subscriptions the topic had. Without any, it discarded the message
 */
record PublishedMessage(String id, boolean duplicate, int subscriptions) {}
