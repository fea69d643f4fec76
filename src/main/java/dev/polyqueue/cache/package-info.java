/**
 * The user's cache directory, which keeps the results of earlier starts. Everything in it can be made again, so a
 * missing, damaged or unwritable cache costs only time. This package uses only the JDK, because it runs before Spring.
 */
@NullMarked
package dev.polyqueue.cache;

import org.jspecify.annotations.NullMarked;
