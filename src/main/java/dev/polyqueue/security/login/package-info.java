/**
 * How users prove who they are on a secured server: people with a password or OpenID Connect and then a session, programs with
 * HTTP Basic. Nothing here is a bean on a server that trusts everyone.
 */
@NullMarked
package dev.polyqueue.security.login;

import org.jspecify.annotations.NullMarked;
