/**
 * The messages of FIFO queues, in {@code fifo_delivery}, and their message groups, in {@code fifo_message_group}.
 * Everything here runs in the caller's transaction.
 */
@NullMarked
package dev.polyqueue.engine.message.fifo;

import org.jspecify.annotations.NullMarked;
