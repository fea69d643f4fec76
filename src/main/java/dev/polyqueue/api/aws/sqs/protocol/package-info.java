/**
 * Converts between bytes and typed values. Actions read {@link dev.polyqueue.api.aws.sqs.protocol.Parameters} and write to
 * {@link dev.polyqueue.api.aws.sqs.protocol.Protocol.Result.Writer}; each protocol has an implementation of both.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.protocol;

import org.jspecify.annotations.NullMarked;
