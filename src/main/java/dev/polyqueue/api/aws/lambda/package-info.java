/**
 * What all parts of Lambda share: ARNs, errors, settings, and where a function is invoked.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/lambda.md}.
 */
@NullMarked
package dev.polyqueue.api.aws.lambda;

import org.jspecify.annotations.NullMarked;
