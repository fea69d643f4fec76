/** Shows the server's state, and the APIs, accounts and clocks that it has. */
@NullMarked
package dev.polyqueue.admin.console.server;

import org.jspecify.annotations.NullMarked;
