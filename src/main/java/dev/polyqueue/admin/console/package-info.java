/**
 * The web console: its pages below {@code /console/}, and the requests below {@code /_polyqueue/} that they and scripts use.
 * {@link dev.polyqueue.security.AdminRoutes} tells them from those of the test tools. Looking changes nothing.
 */
@NullMarked
package dev.polyqueue.admin.console;

import org.jspecify.annotations.NullMarked;
