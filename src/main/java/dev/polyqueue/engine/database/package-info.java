/**
 * How the engine runs its transactions: in batches that share a commit, or one by one in the background. Also what their failures
 * mean, and when they are tried again.
 */
@NullMarked
package dev.polyqueue.engine.database;

import org.jspecify.annotations.NullMarked;
