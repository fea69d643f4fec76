/** Tests the comparison of names. */
@NullMarked
package dev.polyqueue.platform.spelling;

import org.jspecify.annotations.NullMarked;
