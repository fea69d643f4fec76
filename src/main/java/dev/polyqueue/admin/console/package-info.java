/**
 * The web console: its pages below {@code /console/}, and the requests below {@code /_polyqueue/} that they and scripts use.
 * {@link dev.polyqueue.admin.console.ConsoleAccess} lists them. Looking changes nothing.
 */
@NullMarked
package dev.polyqueue.admin.console;

import org.jspecify.annotations.NullMarked;
