/** Describes what an action will do. The console and the commands only show these answers. */
@NullMarked
package dev.polyqueue.admin.console.preview;

import org.jspecify.annotations.NullMarked;
