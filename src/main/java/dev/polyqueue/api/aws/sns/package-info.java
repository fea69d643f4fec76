/**
 * Amazon SNS: its errors, ARNs and access control. The subpackages hold the actions by subject.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/sns.md}.
 */
@NullMarked
package dev.polyqueue.api.aws.sns;

import org.jspecify.annotations.NullMarked;
