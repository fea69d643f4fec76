/** Keeps finished messages for a while, within a size limit. */
@NullMarked
package dev.polyqueue.engine.message.archive;

import org.jspecify.annotations.NullMarked;
