/** Records the changes that clients have given a key, so that each is made at most once, by any server. */
@NullMarked
package dev.polyqueue.engine.idempotency;

import org.jspecify.annotations.NullMarked;
