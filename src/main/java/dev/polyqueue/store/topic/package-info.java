/**
 * Stores topics and subscriptions through JPA.
 */
@NullMarked
package dev.polyqueue.store.topic;

import org.jspecify.annotations.NullMarked;
