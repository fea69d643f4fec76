/**
 * The dialect of Alibaba Cloud MNS (now Simple Message Queue): XML over HTTP, version 2015-06-06.
 *
 * <ul>
 *   <li>{@link dev.polyqueue.api.mns.MnsEndpoint} receives requests, and {@link dev.polyqueue.api.mns.Routes} lists all operations.
 *   <li>Operations on queues, topics (with their subscriptions) and accounts are in one class for each of them, such as
 *       {@link dev.polyqueue.api.mns.QueueOperations}; those on messages have a class each, such as
 *       {@link dev.polyqueue.api.mns.SendMessage}.
 *   <li>{@link dev.polyqueue.api.mns.MnsErrors} defines all errors.
 * </ul>
 */
@NullMarked
package dev.polyqueue.api.mns;

import org.jspecify.annotations.NullMarked;
