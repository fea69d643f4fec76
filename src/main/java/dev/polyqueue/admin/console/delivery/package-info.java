/** Counts the messages that each subscription and consumer group gets, and those that it does not. */
@NullMarked
package dev.polyqueue.admin.console.delivery;

import org.jspecify.annotations.NullMarked;
