/** The accounts of tests: creates, resets and deletes them, moves their clocks, and takes snapshots of them. */
@NullMarked
package dev.polyqueue.admin.testtools.account;

import org.jspecify.annotations.NullMarked;
