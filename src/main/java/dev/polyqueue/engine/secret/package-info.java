/**
 * Secrets that are made once and are then the same on all servers, such as the key that signs pushes.
 */
@NullMarked
package dev.polyqueue.engine.secret;

import org.jspecify.annotations.NullMarked;
