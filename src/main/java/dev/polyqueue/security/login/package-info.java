/**
 * Authenticates users on a secured server. People log in with a password or OpenID Connect and get a session; programs
 * use HTTP Basic. An open server has none of these beans.
 */
@NullMarked
package dev.polyqueue.security.login;

import org.jspecify.annotations.NullMarked;
