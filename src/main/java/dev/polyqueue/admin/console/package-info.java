/**
 * The web console: its pages below {@code /console/}, and the JSON API below {@code /_polyqueue/} that the pages and
 * users' scripts call. Each subpackage has the controllers, services and response records of one subject. Reading never
 * changes a queue or a message.
 *
 * <p>{@link dev.polyqueue.security.AdminRoutes} distinguishes these requests from those of the test tools.
 */
@NullMarked
package dev.polyqueue.admin.console;

import org.jspecify.annotations.NullMarked;
