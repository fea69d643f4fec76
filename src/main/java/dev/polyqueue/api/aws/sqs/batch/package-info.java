/**
 * What the batch actions share: the rules for the IDs of entries, and errors that fail only one entry.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.batch;

import org.jspecify.annotations.NullMarked;
