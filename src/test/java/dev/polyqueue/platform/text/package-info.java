/** Tests the decoding of text files. */
@NullMarked
package dev.polyqueue.platform.text;

import org.jspecify.annotations.NullMarked;
