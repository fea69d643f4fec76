/** Where blocking code meets futures: bounded thread pools, and waits that have a deadline. */
@NullMarked
package dev.polyqueue.engine.concurrent;

import org.jspecify.annotations.NullMarked;
