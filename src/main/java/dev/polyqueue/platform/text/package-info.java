/** Turns the bytes of users' files into text. */
@NullMarked
package dev.polyqueue.platform.text;

import org.jspecify.annotations.NullMarked;
