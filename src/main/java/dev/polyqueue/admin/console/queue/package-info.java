/** Lists, creates, changes, purges, redrives and deletes queues. */
@NullMarked
package dev.polyqueue.admin.console.queue;

import org.jspecify.annotations.NullMarked;
