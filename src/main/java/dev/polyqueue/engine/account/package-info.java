/** Operations on a whole account: deleting, purging, taking and restoring snapshots, and moving its clock. */
@NullMarked
package dev.polyqueue.engine.account;

import org.jspecify.annotations.NullMarked;
