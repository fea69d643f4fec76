/**
 * The access policies of queues: their grammar, and what they decide about a request.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.policy;

import org.jspecify.annotations.NullMarked;
