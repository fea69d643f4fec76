/**
 * Delivers published messages: to queues, and by signed HTTP requests to other endpoints (contract sections 4.4 and
 * 4.5).
 */
@NullMarked
package dev.polyqueue.api.mns.push;

import org.jspecify.annotations.NullMarked;
