/** What happened to the messages of each account: records the events that the engine reports, and reads them back. */
@NullMarked
package dev.polyqueue.admin.testtools.history;

import org.jspecify.annotations.NullMarked;
