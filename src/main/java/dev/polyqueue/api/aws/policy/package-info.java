/** Queue and topic access policies: evaluating them, and adding and removing permissions. */
@NullMarked
package dev.polyqueue.api.aws.policy;

import org.jspecify.annotations.NullMarked;
