/**
 * The operations on MNS queues.
 */
@NullMarked
package dev.polyqueue.api.mns.queue;

import org.jspecify.annotations.NullMarked;
