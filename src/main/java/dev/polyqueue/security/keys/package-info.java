/**
 * The keys with which callers sign their requests, from settings and from the keys file, and the users in that file. This
 * package reads them and keeps them up to date; each dialect checks the signatures of its own API.
 */
@NullMarked
package dev.polyqueue.security.keys;

import org.jspecify.annotations.NullMarked;
