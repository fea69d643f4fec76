/**
 * SQS as the console and the test tools use it: its names, its errors, and its rules for queues and messages.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.console;

import org.jspecify.annotations.NullMarked;
