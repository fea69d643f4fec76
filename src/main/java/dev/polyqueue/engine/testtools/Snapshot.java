package dev.polyqueue.engine.testtools;

import java.time.Duration;

/**
 * A saved copy of an account's queues, topics, functions and messages.
 *
 * @param queues the number of queues
 * @param messages the number of messages in all consumer groups
 */
public record Snapshot(String name, int queues, long messages) {

    /** How long snapshots are kept after their account was last used. */
    public static final Duration RETENTION = Duration.ofHours(1);
}
