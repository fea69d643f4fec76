/** GetCallerIdentity, the one AWS Security Token Service action that SNS clients need to find their account. */
@NullMarked
package dev.polyqueue.api.aws.sns.sts;

import org.jspecify.annotations.NullMarked;
