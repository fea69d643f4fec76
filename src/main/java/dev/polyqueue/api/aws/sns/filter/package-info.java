/** Subscription filter policies: their scopes and limits (contract section 6). */
@NullMarked
package dev.polyqueue.api.aws.sns.filter;

import org.jspecify.annotations.NullMarked;
