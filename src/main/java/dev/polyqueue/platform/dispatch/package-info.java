/**
 * Dispatches requests to the cloud APIs, which share one port. {@code ApiRoutingFilter} determines the API and the
 * action once, before Spring Security, and {@code ApiResponder} turns the controller's result into the response.
 */
@NullMarked
package dev.polyqueue.platform.dispatch;

import org.jspecify.annotations.NullMarked;
