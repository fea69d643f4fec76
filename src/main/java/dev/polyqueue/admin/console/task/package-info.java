/** Deletes, releases and redrives many messages at once. */
@NullMarked
package dev.polyqueue.admin.console.task;

import org.jspecify.annotations.NullMarked;
