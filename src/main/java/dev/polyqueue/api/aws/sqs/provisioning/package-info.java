/**
 * Reads and applies the SQS queues that queue files and console requests declare, by the rules of CreateQueue,
 * SetQueueAttributes and TagQueue.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.provisioning;

import org.jspecify.annotations.NullMarked;
