/**
 * Reads, counts and searches messages without changing them.
 */
@NullMarked
package dev.polyqueue.engine.message.search;

import org.jspecify.annotations.NullMarked;
