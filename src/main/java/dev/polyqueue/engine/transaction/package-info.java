/**
 * The ways to run a transaction: directly, in the background, or in a batch that shares one commit. Also classifies
 * database failures, and retries the transactions that lost a lock conflict.
 */
@NullMarked
package dev.polyqueue.engine.transaction;

import org.jspecify.annotations.NullMarked;
