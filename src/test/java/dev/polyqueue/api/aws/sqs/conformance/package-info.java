/**
 * The SQS contract over HTTP, mostly through Amazon's own SDK. Each test names the section that it proves.
 * Numbered traps and acceptance checks are in sections 6 and 7 of {@code spec/sqs.md}.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.conformance;

import org.jspecify.annotations.NullMarked;
