/**
 * Records what becomes known about an attempt without changing its message: a late delete, a late extension or a
 * function's error. The message may have become a dead letter by then.
 */
@NullMarked
package dev.polyqueue.engine.message.attempt;

import org.jspecify.annotations.NullMarked;
