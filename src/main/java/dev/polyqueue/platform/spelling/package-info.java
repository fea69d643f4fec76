/** Finds the name that a user probably meant. */
@NullMarked
package dev.polyqueue.platform.spelling;

import org.jspecify.annotations.NullMarked;
