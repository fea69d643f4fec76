/**
 * Group commit for messages: {@link dev.polyqueue.engine.message.batch.MessageWriter} queues requests as jobs, and
 * {@link dev.polyqueue.engine.message.batch.MessageBatchService} runs those that wait together in one transaction.
 */
@NullMarked
package dev.polyqueue.engine.message.batch;

import org.jspecify.annotations.NullMarked;
