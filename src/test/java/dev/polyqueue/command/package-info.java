/** Tests of the command line. */
@NullMarked
package dev.polyqueue.command;

import org.jspecify.annotations.NullMarked;
