/** Authentication and authorization: signatures for the APIs, logins for everything else. */
@NullMarked
package dev.polyqueue.security;

import org.jspecify.annotations.NullMarked;
