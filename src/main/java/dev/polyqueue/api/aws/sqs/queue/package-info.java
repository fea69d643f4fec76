/**
 * Queues: the actions on them and their attributes, their URLs and ARNs, and who may use them.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.queue;

import org.jspecify.annotations.NullMarked;
