/** Lets a queue trigger a handler in a test's process, as it would a Lambda function. */
@NullMarked
package dev.polyqueue.admin.testtools.trigger;

import org.jspecify.annotations.NullMarked;
