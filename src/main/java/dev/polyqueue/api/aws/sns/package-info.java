/**
 * Amazon SNS: its errors, ARNs and access control. The subpackages hold the actions by subject. Sections in comments
 * are those of {@code docs/contract/sns.md}.
 */
@NullMarked
package dev.polyqueue.api.aws.sns;

import org.jspecify.annotations.NullMarked;
