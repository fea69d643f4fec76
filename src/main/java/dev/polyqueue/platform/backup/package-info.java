/**
 * The backup file: a ZIP archive with a manifest, and each table's rows in the binary format of PostgreSQL's
 * {@code COPY}.
 */
@NullMarked
package dev.polyqueue.platform.backup;

import org.jspecify.annotations.NullMarked;
