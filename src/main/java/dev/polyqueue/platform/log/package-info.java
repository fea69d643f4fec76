/** Keeps the log safe to print, whatever callers have sent. */
@NullMarked
package dev.polyqueue.platform.log;

import org.jspecify.annotations.NullMarked;
