/** Secrets that are generated once and shared by all servers, such as the key that signs pushes. */
@NullMarked
package dev.polyqueue.engine.secret;

import org.jspecify.annotations.NullMarked;
