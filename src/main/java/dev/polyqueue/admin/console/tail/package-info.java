/** Shows the recent message events and requests that the test tools have recorded. */
@NullMarked
package dev.polyqueue.admin.console.tail;

import org.jspecify.annotations.NullMarked;
