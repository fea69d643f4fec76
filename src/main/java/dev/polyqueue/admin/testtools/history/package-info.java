/** The message history of each account: records the engine's events and reads them back. */
@NullMarked
package dev.polyqueue.admin.testtools.history;

import org.jspecify.annotations.NullMarked;
