/**
 * Dead letters that move when their last visibility timeout ends, and arrive as new messages, as those of MNS do.
 */
@NullMarked
package dev.polyqueue.engine.message.deadletter;

import org.jspecify.annotations.NullMarked;
