/**
 * Amazon SQS, API version 2012-11-05. {@link dev.polyqueue.api.aws.sqs.SqsEndpoint} receives requests, {@code protocol} converts
 * between bytes and typed values, {@link dev.polyqueue.api.aws.sqs.Actions} lists all actions and {@link
 * dev.polyqueue.api.aws.sqs.protocol.SqsError} all errors.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs;

import org.jspecify.annotations.NullMarked;
