/** Stores how far each erasure has come, so that any server can show it. */
@NullMarked
package dev.polyqueue.engine.erasure;

import org.jspecify.annotations.NullMarked;
