/** The faults that tests inject: errors, delays, dropped connections, and duplicated or reordered messages. */
@NullMarked
package dev.polyqueue.admin.testtools.fault;

import org.jspecify.annotations.NullMarked;
