/**
 * The commands {@code lease}, {@code status} and {@code stop}, which keep servers between test runs, and {@code
 * prepare}, which fills the cache. Every test run waits for this code, so it uses only the JDK.
 * {@code docs/development/decisions.md} explains the design.
 */
@NullMarked
package dev.polyqueue.launcher;

import org.jspecify.annotations.NullMarked;
