/**
 * Reads the configuration of ElasticMQ, and turns it into settings of this server and declarations of SQS queues. What ElasticMQ
 * starts with is never a mistake here: where SQS does not allow it, there is a warning.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.elasticmq;

import org.jspecify.annotations.NullMarked;
