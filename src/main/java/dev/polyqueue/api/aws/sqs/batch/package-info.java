/** The code shared by the batch actions: the rules for entry IDs, and errors that fail only one entry. */
@NullMarked
package dev.polyqueue.api.aws.sqs.batch;

import org.jspecify.annotations.NullMarked;
