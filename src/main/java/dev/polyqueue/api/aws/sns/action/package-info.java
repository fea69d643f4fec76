/** The SNS action names. They have their own package because the access keys, which SQS shares, can name them too. */
@NullMarked
package dev.polyqueue.api.aws.sns.action;

import org.jspecify.annotations.NullMarked;
