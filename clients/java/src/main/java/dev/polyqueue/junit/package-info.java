/**
 * JUnit support for testing applications against Polyqueue. Start with {@link dev.polyqueue.junit.PolyqueueTest} and
 * {@link dev.polyqueue.junit.Polyqueue}.
 */
@NullMarked
package dev.polyqueue.junit;

import org.jspecify.annotations.NullMarked;
