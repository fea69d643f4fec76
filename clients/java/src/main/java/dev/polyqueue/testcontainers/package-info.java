/**
 * Runs Polyqueue with Testcontainers; see {@link dev.polyqueue.testcontainers.PolyqueueContainer}. Requires
 * Testcontainers, but not the server's classes.
 */
@NullMarked
package dev.polyqueue.testcontainers;

import org.jspecify.annotations.NullMarked;
