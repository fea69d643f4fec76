/** Creates the SQS queues that queue files declare, by the rules of CreateQueue, SetQueueAttributes and TagQueue. */
@NullMarked
package dev.polyqueue.api.aws.sqs.provisioning;

import org.jspecify.annotations.NullMarked;
