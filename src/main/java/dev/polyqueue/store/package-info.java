/**
 * The stores of what is managed, such as queues, topics and tasks. The tables are in {@code db/migration}. Messages are stored by
 * {@link dev.polyqueue.engine.message}.
 */
@NullMarked
package dev.polyqueue.store;

import org.jspecify.annotations.NullMarked;
