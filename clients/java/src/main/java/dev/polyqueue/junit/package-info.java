/**
 * Test tools for JUnit: {@link dev.polyqueue.junit.PolyqueueExtension} gives each test an account of its own and a
 * {@link dev.polyqueue.junit.PolyqueueTest}. Requires JUnit, but not the server's classes.
 */
@NullMarked
package dev.polyqueue.junit;

import org.jspecify.annotations.NullMarked;
