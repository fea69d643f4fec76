/**
 * Removes expired messages, and what deleted queues and messages have left behind.
 */
@NullMarked
package dev.polyqueue.engine.message.maintenance;

import org.jspecify.annotations.NullMarked;
