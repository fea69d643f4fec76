/** Sends, replaces, imports and exports messages. */
@NullMarked
package dev.polyqueue.admin.console.send;

import org.jspecify.annotations.NullMarked;
