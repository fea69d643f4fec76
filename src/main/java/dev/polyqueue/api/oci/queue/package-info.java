/**
 * The operations on queues (contract sections 2.1 to 2.3).
 */
@NullMarked
package dev.polyqueue.api.oci.queue;

import org.jspecify.annotations.NullMarked;
