package dev.polyqueue.junit;

/**
 * The result of {@link Polyqueue#advanceUntilDeadLettered(String)}.
 *
 * @param deliveries how often the message was received
 * @param event its move to the dead-letter queue
 */
public record DeadLetter(int deliveries, MessageEvent event) {}
