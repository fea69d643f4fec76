/** Lists, searches and counts messages without receiving them. */
@NullMarked
package dev.polyqueue.admin.console.message;

import org.jspecify.annotations.NullMarked;
