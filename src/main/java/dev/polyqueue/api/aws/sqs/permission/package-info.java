/**
 * The actions on the permissions of a queue, which are statements of its policy.
 */
@NullMarked
package dev.polyqueue.api.aws.sqs.permission;

import org.jspecify.annotations.NullMarked;
