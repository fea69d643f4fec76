package dev.polyqueue.admin.testtools.history;

import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a message.
 *
 * @param number grows with every event on this node; the messages of a purge share one
 * @param time epoch milliseconds of the clock of the account
 * @param visibleAt when the message becomes visible, in epoch milliseconds; 0 if that does not apply
 * @param attempts how often the message had been received, or its push had been attempted
 * @param detail the address of the client that received the message, or why its push failed; else null
 */
public record MessageEvent(
        long number,
        EventType type,
        long time,
        EventSource source,
        TracedMessage message,
        long visibleAt,
        int attempts,
        @Nullable String detail) {}
