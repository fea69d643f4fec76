/** Finds out which servers are running, and waits until they all know of a change. */
@NullMarked
package dev.polyqueue.engine.rollcall;

import org.jspecify.annotations.NullMarked;
