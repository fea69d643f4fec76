/**
 * Reads ElasticMQ's configuration, and turns it into server settings and SQS queue declarations. Anything that
 * ElasticMQ accepts is accepted here too, with a warning if SQS does not allow it.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.elasticmq;

import org.jspecify.annotations.NullMarked;
