/**
 * Moves dead letters. {@link dev.polyqueue.engine.queue.DeadLetterPolicy} says when a message becomes one in each API,
 * and {@link dev.polyqueue.engine.message.deadletter.DeadLetterMover} does every move.
 */
@NullMarked
package dev.polyqueue.engine.message.deadletter;

import org.jspecify.annotations.NullMarked;
