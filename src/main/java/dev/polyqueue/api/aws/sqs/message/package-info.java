/**
 * The actions on messages: sending, receiving, deleting, and changing their visibility.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.message;

import org.jspecify.annotations.NullMarked;
