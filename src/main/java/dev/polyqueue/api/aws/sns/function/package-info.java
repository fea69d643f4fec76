/** Invokes the functions that subscribe to topics (section 5 of the contract of Lambda). */
@NullMarked
package dev.polyqueue.api.aws.sns.function;

import org.jspecify.annotations.NullMarked;
