/**
 * The server. {@link dev.polyqueue.PolyqueueApplication} is its main class and lists its parts.
 *
 * <p>The dialects ({@code sqs}, {@code oci}, {@code mns}) translate wire formats, {@code engine} holds the rules of queues,
 * {@code store} keeps the data in PostgreSQL, and {@code platform} holds the common wiring. {@code queuefile} reads queue
 * files and passes their content to the dialects through {@code declared}. Dependencies point towards the engine.
 */
@NullMarked
package dev.polyqueue;

import org.jspecify.annotations.NullMarked;
