/**
 * Creates the queues and topics that queue files declare. The files are read and checked before anything starts, and
 * applied before the first request: see {@link dev.polyqueue.provisioning.QueueFiles}. The database has a record of
 * each file, so that a start applies only what has changed in it: see {@link dev.polyqueue.provisioning.FileChanges}.
 * A start and the commands {@code plan} and {@code apply} all run a {@link dev.polyqueue.provisioning.FileApplier}.
 *
 * <p>This package knows only the file format. Each API has a package {@code provisioning} with the readers of its
 * section. The console passes its request bodies to the same readers, through
 * {@link dev.polyqueue.provisioning.RequestDeclaration}.
 */
@NullMarked
package dev.polyqueue.provisioning;

import org.jspecify.annotations.NullMarked;
