/** Test accounts: creating, resetting and deleting them, and moving their clocks. */
@NullMarked
package dev.polyqueue.admin.testtools.account;

import org.jspecify.annotations.NullMarked;
