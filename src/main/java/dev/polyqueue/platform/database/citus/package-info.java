/** Statements about a Citus cluster itself: whether it is set up correctly, and which queues are on which worker. */
@NullMarked
package dev.polyqueue.platform.database.citus;

import org.jspecify.annotations.NullMarked;
