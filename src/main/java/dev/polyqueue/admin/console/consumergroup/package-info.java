/** Manages the consumer groups of OCI queues, and tries out their filters. */
@NullMarked
package dev.polyqueue.admin.console.consumergroup;

import org.jspecify.annotations.NullMarked;
