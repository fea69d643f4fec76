/**
 * Runs long tasks on messages in small steps. The kinds of tasks are in {@code engine.redrive} and {@code engine.bulk}.
 */
@NullMarked
package dev.polyqueue.engine.task;

import org.jspecify.annotations.NullMarked;
