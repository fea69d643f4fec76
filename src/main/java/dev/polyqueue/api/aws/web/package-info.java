/** Reads the service, protocol, origin and body of an AWS request, before an action is chosen. */
@NullMarked
package dev.polyqueue.api.aws.web;

import org.jspecify.annotations.NullMarked;
