/** Tests of what users of ElasticMQ bring with them. */
@NullMarked
package dev.polyqueue.api.aws.sqs.elasticmq;

import org.jspecify.annotations.NullMarked;
