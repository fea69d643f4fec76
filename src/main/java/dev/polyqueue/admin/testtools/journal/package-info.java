/** The journal of requests to the queue APIs and their outcomes. */
@NullMarked
package dev.polyqueue.admin.testtools.journal;

import org.jspecify.annotations.NullMarked;
