/**
 * Connects the controllers to the web server: recognizes requests, authenticates them, and writes results and errors.
 */
@NullMarked
package dev.polyqueue.api.oci.web;

import org.jspecify.annotations.NullMarked;
