/** Records of asynchronous operations that clients can look up later, such as OCI's work requests. */
@NullMarked
package dev.polyqueue.engine.workrequest;

import org.jspecify.annotations.NullMarked;
