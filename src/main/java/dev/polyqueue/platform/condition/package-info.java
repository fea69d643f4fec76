/** The syntax of the conditions that people type to select messages. */
@NullMarked
package dev.polyqueue.platform.condition;

import org.jspecify.annotations.NullMarked;
