/** Delivers messages to the subscribers of topics (contract section 5). */
@NullMarked
package dev.polyqueue.api.aws.sns.delivery;

import org.jspecify.annotations.NullMarked;
