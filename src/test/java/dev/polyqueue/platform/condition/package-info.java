/** Tests the syntax of conditions. */
@NullMarked
package dev.polyqueue.platform.condition;

import org.jspecify.annotations.NullMarked;
