/**
 * Topics. A published message is pushed to each subscription, and retried until it is accepted or expires.
 * {@link dev.polyqueue.engine.topic.Publisher} writes it to the subscribed queues and, in the same commit, stores all
 * other deliveries as pushes for the {@link dev.polyqueue.engine.topic.Dispatcher}.
 */
@NullMarked
package dev.polyqueue.engine.topic;

import org.jspecify.annotations.NullMarked;
