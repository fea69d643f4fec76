/**
 * Queues, topics and messages, without HTTP. The APIs call the services of these packages, which own the transactions.
 */
@NullMarked
package dev.polyqueue.engine;

import org.jspecify.annotations.NullMarked;
