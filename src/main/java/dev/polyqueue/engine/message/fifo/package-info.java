/**
 * The messages of FIFO queues, in {@code fifo_delivery}, and their message groups, in {@code fifo_message_group}. Everything here runs in a
 * transaction of the caller.
 */
@NullMarked
package dev.polyqueue.engine.message.fifo;

import org.jspecify.annotations.NullMarked;
