/** Keeps repeated warnings from flooding the log. */
@NullMarked
package dev.polyqueue.platform.log;

import org.jspecify.annotations.NullMarked;
