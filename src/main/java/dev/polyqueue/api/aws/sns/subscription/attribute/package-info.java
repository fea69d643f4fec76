/** The stored attributes of subscriptions, as read by publishing, delivery, topics and the console. */
@NullMarked
package dev.polyqueue.api.aws.sns.subscription.attribute;

import org.jspecify.annotations.NullMarked;
