/**
 * Creates queues from files. The files are read and checked before anything starts, and applied before the first request.
 *
 * <p>{@link dev.polyqueue.provisioning.QueueFiles} reads and applies the files. The APIs define what a file can declare; this
 * package knows only the format, YAML.
 */
@NullMarked
package dev.polyqueue.provisioning;

import org.jspecify.annotations.NullMarked;
