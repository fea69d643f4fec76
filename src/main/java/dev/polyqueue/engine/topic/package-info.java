/**
 * Topics: a message published to a topic is pushed to each of its subscriptions and retried until it is accepted or
 * expires. {@link dev.polyqueue.engine.topic.Publisher} puts a message into the subscribed queues, in the commit that
 * stores the other pushes for the {@link dev.polyqueue.engine.topic.Dispatcher}.
 */
@NullMarked
package dev.polyqueue.engine.topic;

import org.jspecify.annotations.NullMarked;
