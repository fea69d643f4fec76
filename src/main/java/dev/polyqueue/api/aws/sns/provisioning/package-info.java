/** Reads and applies the SNS topics and subscriptions that queue files and console requests declare. */
@NullMarked
package dev.polyqueue.api.aws.sns.provisioning;

import org.jspecify.annotations.NullMarked;
