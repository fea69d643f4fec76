/**
 * The operations on the messages of MNS queues.
 */
@NullMarked
package dev.polyqueue.api.mns.message;

import org.jspecify.annotations.NullMarked;
