/**
 * The actions on the tags of queues.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.tag;

import org.jspecify.annotations.NullMarked;
