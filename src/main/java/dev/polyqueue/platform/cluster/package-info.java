/**
 * Coordination of servers that share a database: wake-ups for new messages and changed queues, and a common clock.
 */
@NullMarked
package dev.polyqueue.platform.cluster;

import org.jspecify.annotations.NullMarked;
