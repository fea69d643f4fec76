/**
 * The user's cache directory, which keeps the results of earlier starts. Everything in it can be recreated, so a
 * missing, damaged or read-only cache costs only time. This package uses only the JDK, because it runs before Spring.
 */
@NullMarked
package dev.polyqueue.cache;

import org.jspecify.annotations.NullMarked;
