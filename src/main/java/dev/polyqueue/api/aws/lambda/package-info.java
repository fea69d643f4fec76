/** What all parts of Lambda share: ARNs, errors, settings, and where a function is invoked. */
@NullMarked
package dev.polyqueue.api.aws.lambda;

import org.jspecify.annotations.NullMarked;
