/** Describes the Lambda functions that queues and topics invoke. */
@NullMarked
package dev.polyqueue.admin.console.function;

import org.jspecify.annotations.NullMarked;
