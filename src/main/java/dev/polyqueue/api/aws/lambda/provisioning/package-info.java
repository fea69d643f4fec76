/** Reads and applies the functions and triggers that queue files declare (contract section 1). */
@NullMarked
package dev.polyqueue.api.aws.lambda.provisioning;

import org.jspecify.annotations.NullMarked;
