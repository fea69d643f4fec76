/**
 * The actions on the tasks that move messages out of dead-letter queues.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.redrive;

import org.jspecify.annotations.NullMarked;
