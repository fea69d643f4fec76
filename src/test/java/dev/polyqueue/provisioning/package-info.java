/** Tests of queues from files: what is read, what is refused, and which queues a server creates. */
@NullMarked
package dev.polyqueue.provisioning;

import org.jspecify.annotations.NullMarked;
