/**
 * Group commit for messages. {@link dev.polyqueue.engine.message.batch.DatabaseMessageStore} turns each request into a
 * job, and {@link dev.polyqueue.engine.message.batch.MessageBatchService} runs the jobs that are waiting in one
 * transaction.
 */
@NullMarked
package dev.polyqueue.engine.message.batch;

import org.jspecify.annotations.NullMarked;
