/** The database side of the test tools: resetting an account and moving its clock. */
@NullMarked
package dev.polyqueue.engine.testtools;

import org.jspecify.annotations.NullMarked;
