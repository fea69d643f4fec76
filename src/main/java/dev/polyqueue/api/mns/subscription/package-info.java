/**
 * The operations on the subscriptions of MNS topics.
 */
@NullMarked
package dev.polyqueue.api.mns.subscription;

import org.jspecify.annotations.NullMarked;
