/**
 * The messages of standard queues: one row in {@code delivery} for each message and consumer group. Everything here
 * runs in the caller's transaction.
 */
@NullMarked
package dev.polyqueue.engine.message.standard;

import org.jspecify.annotations.NullMarked;
