/**
 * The keys with which callers sign their requests, from the settings and the keys file, and the users in that file.
 * This package reads them and keeps them up to date; each API verifies its own signatures.
 */
@NullMarked
package dev.polyqueue.security.keys;

import org.jspecify.annotations.NullMarked;
