/** Finds the queue, consumer group and accounts that a console request names. */
@NullMarked
package dev.polyqueue.admin.console.catalog;

import org.jspecify.annotations.NullMarked;
