/**
 * The server. {@link dev.polyqueue.PolyqueueApplication} is its main class.
 *
 * <p>The controllers in {@code api} translate the wire formats, and {@code engine} has the services and repositories of
 * queues, topics and messages. {@code admin} is the console and the test tools, {@code security} decides who may do
 * what, {@code provisioning} creates queues from files, and {@code platform} has settings, database, web server and
 * metrics. {@code command} has the command line. Dependencies point towards the engine.
 */
@NullMarked
package dev.polyqueue;

import org.jspecify.annotations.NullMarked;
