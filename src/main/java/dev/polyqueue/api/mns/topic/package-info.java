/**
 * The operations on MNS topics, including PublishMessage.
 */
@NullMarked
package dev.polyqueue.api.mns.topic;

import org.jspecify.annotations.NullMarked;
