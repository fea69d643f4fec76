/** The journal of the requests to the queue APIs, and of how they ended. */
@NullMarked
package dev.polyqueue.admin.testtools.journal;

import org.jspecify.annotations.NullMarked;
