package dev.polyqueue.engine.task;

/**
 * Published once after the commit that ends a running task, on the server that made it.
 *
 * @param origin the text that the task was created with: who asked for it, and for which messages
 * @param action the name of what it did, such as {@code REDRIVE}
 * @param status the name of its last status
 * @param done the number of messages that it has changed
 * @param selected the number of messages that it was to change
 */
public record TaskEndedEvent(String id, String origin, String action, String status, long done, long selected) {}
