/**
 * The only source of time. All code reads {@link dev.polyqueue.engine.time.Clock}, except for dates that clients
 * compare with their own clocks, which come from {@link dev.polyqueue.engine.time.SteadyClock#wallClock}.
 */
@NullMarked
package dev.polyqueue.engine.time;

import org.jspecify.annotations.NullMarked;
