/** Pauses and resumes queues and consumer groups. */
@NullMarked
package dev.polyqueue.admin.console.pause;

import org.jspecify.annotations.NullMarked;
