/** Erases the matches of a search from everywhere on the server. */
@NullMarked
package dev.polyqueue.admin.console.erase;

import org.jspecify.annotations.NullMarked;
