/** Records and shows the recent traffic of each queue. */
@NullMarked
package dev.polyqueue.admin.console.activity;

import org.jspecify.annotations.NullMarked;
