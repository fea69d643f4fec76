/** Test accounts: creating, resetting and deleting them, moving their clocks, and taking snapshots. */
@NullMarked
package dev.polyqueue.admin.testtools.account;

import org.jspecify.annotations.NullMarked;
