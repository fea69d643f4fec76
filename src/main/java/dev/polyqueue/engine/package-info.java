/**
 * Queues, topics and messages, independent of HTTP. The APIs call the services in these packages, which own the
 * transactions.
 */
@NullMarked
package dev.polyqueue.engine;

import org.jspecify.annotations.NullMarked;
