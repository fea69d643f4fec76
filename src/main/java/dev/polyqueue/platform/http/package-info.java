/**
 * The HTTP transport: Tomcat's setup, non-blocking reads and writes ({@code NonBlockingIoFilter}), limits that follow
 * the heap, and protection against foreign web pages. It does not know which API a request is for.
 */
@NullMarked
package dev.polyqueue.platform.http;

import org.jspecify.annotations.NullMarked;
